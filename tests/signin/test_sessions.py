"""ログイン中の端末: where one is signed in, who used the name last, and how a session begins and ends."""

import pytest
from django.urls import reverse

from nerima_core.common.templatetags.ui import moment_text
from nerima_core.signin.models import Session
from tests.client import Client

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines, pytest.mark.quick]
EDGE = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/130.0 Safari/537.36 Edg/130.0"


def test_the_last_sign_in_is_told_with_the_next(clerk, sign_in, client):
    sign_in(clerk)
    clerk.refresh_from_db()
    client.post(reverse("logout"))
    sign_in(clerk)
    assert f"前回のログインは、{moment_text(clerk.last_login)}です" in client.get(reverse("home")).text


def test_all_other_places_are_signed_out_at_once(clerk, client, client_of):
    other = client_of(clerk)
    client.force_login(clerk)
    assert [line.is_here for line in client.get(reverse("mfa_index")).context["places"]].count(False) == 1
    client.post(reverse("end_sessions"))
    assert other.get(reverse("home")).status_code == 302
    assert client.get(reverse("home")).status_code == 200


def test_the_list_names_browser_and_system_and_the_sign_ins_that_failed(clerk, sign_in, client, settings):
    settings.AXES_ENABLED = True
    client.defaults["HTTP_USER_AGENT"] = EDGE
    sign_in(clerk, "chigau")
    sign_in(clerk)
    text = client.get(reverse("mfa_index")).text
    assert "Microsoft Edge（Windows）（この端末）" in text
    assert text.count("失敗") == 1


def test_a_session_that_somebody_prepared_is_not_the_one_that_is_signed_in(clerk, sign_in, client):
    session = client.session
    session["prepared"] = True
    session.save()
    sign_in(clerk)
    assert client.session.session_key != session.session_key


def test_who_reads_the_database_takes_over_nobodys_session(clerk, sign_in, client, settings):
    sign_in(clerk)
    thief = Client()
    thief.cookies[settings.SESSION_COOKIE_NAME] = Session.objects.get().pk
    assert (thief.get(reverse("home")).status_code, client.get(reverse("home")).status_code) == (302, 200)
    client.post(reverse("logout"))
    assert not Session.objects.filter(user=clerk).exists()


@pytest.mark.parametrize("address", ["https://elsewhere.example/", "//elsewhere.example/", "javascript:alert(1)"])
def test_signing_in_leads_to_no_other_site(clerk, sign_in, address):
    assert sign_in(clerk, next=address).headers["Location"] == reverse("home")


def test_no_script_and_no_other_site_gets_at_the_cookies_of_a_session(clerk, sign_in, client, settings):
    cookies = sign_in(clerk).cookies | client.get(reverse("home")).cookies
    for name in (settings.SESSION_COOKIE_NAME, settings.VISIT_COOKIE_NAME):
        assert (cookies[name]["httponly"], cookies[name]["samesite"]) == (True, "Lax")
