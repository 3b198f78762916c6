"""離席: a session ends when nobody was there for an hour, and what was typed is there after signing in again."""

import pytest
from django.contrib.auth import BACKEND_SESSION_KEY
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.signin.conftest import PASSWORD

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
TYPED = {"name": "練馬<株式会社>\n二行目", "kind": ["a", "b"]}


@pytest.fixture
def away(clerk, client, later):
    """The clerk, whose session has ended over a form that is then sent."""
    client.force_login(clerk)
    client.get(reverse("date_echo"))
    later(minutes=61)
    return clerk


def test_who_works_on_stays_signed_in_and_the_day_ends_it_all_the_same(clerk, client, later):
    client.force_login(clerk)
    for minutes in (50, 100, 150):
        later(minutes)
        assert client.get(reverse("date_echo")).status_code == 200
    client.cookies.pop("last_visit")
    assert client.get(reverse("date_echo")).status_code == 302


def test_the_end_of_the_day_ends_the_session_of_who_worked_on(clerk, client, later):
    client.force_login(clerk)
    for minutes in range(50, 12 * 60, 50):
        later(minutes)
        client.get(reverse("date_echo"))
    later(12 * 60 + 1)
    assert client.get(reverse("date_echo")).status_code == 302


def test_a_clock_that_is_set_back_an_hour_and_put_right_again_signs_nobody_out(clerk, client, later):
    client.force_login(clerk)
    for minutes in (10, -50, 20):
        later(minutes)
        assert client.get(reverse("date_echo")).status_code == 200
    later(81)
    assert client.get(reverse("date_echo")).status_code == 302


def test_what_was_sent_too_late_is_there_after_signing_in_again(away, sign_in, client):
    page = reverse("create_partner")
    tokens = client.tokens_for(page)
    answer = client.post(page, TYPED | tokens)
    assert "入力した内容は残してあります" in client.get(answer.headers["Location"]).text
    assert sign_in(away, next=page).headers["Location"] == reverse("continue_form")
    kept = client.get(reverse("continue_form"))
    assert kept.context["kept"].fields == [("name", TYPED["name"]), ("kind", "a"), ("kind", "b"), *tokens.items()]
    assert f'action="{page}"' in kept.text
    assert "練馬&lt;株式会社&gt;" in kept.text


def test_a_form_is_kept_when_an_upgrade_has_moved_the_backend_of_its_session(clerk, sign_in, client):
    page = reverse("create_partner")
    client.force_login(clerk)
    tokens = client.tokens_for(page)
    client.get(reverse("date_echo"))
    session = client.session
    session[BACKEND_SESSION_KEY] = "notices.auth.NoticeBackend"
    session.save()
    assert client.post(page, TYPED | tokens).headers["Location"].startswith(reverse("login"))
    assert sign_in(clerk, next=page).headers["Location"] == reverse("continue_form")
    assert "練馬&lt;株式会社&gt;" in client.get(reverse("continue_form")).text


def test_it_stands_encrypted_and_can_be_thrown_away(away, sign_in, client):
    client.post(reverse("create_partner"), TYPED)
    assert "練馬" not in str(dict(client.session.items()))
    sign_in(away)
    client.post(reverse("continue_form"))
    assert "残っている入力はありません" in client.get(reverse("continue_form")).text


def test_nobody_else_at_the_same_browser_gets_it(away, sign_in, client):
    client.post(reverse("create_partner"), TYPED)
    other = person(Role.OFFICE)
    other.set_password(PASSWORD)
    other.save(update_fields=["password"])
    assert sign_in(other).headers["Location"] == reverse("home")
    assert "株式会社" not in client.get(reverse("continue_form")).text
    client.post(reverse("logout"))
    assert sign_in(away).headers["Location"] == reverse("home")


@pytest.mark.parametrize("typed", [{"old_password": PASSWORD, "new_password1": "x"}])
def test_a_password_is_never_kept(away, sign_in, client, typed):
    client.post(reverse("password_change"), typed)
    assert sign_in(away).headers["Location"] == reverse("home")


def test_a_stranger_has_nothing_kept(client):
    client.post(reverse("create_partner"), TYPED)
    assert list(client.session.keys()) == []


def test_a_script_is_told_that_the_session_is_over(away, client):
    assert client.get(reverse("date_echo"), headers={"HX-Request": "true"}).status_code == 401
