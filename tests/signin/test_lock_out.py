"""ログインの停止: five wrong passwords close a name for a quarter of an hour, whether somebody has it or not."""

from datetime import timedelta

import pytest
from axes.models import AccessAttempt
from django.core.management import CommandError, call_command
from django.db.models import F
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.signin.conftest import PASSWORD

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


@pytest.fixture(autouse=True)
def _locks(settings):
    settings.AXES_ENABLED = True


@pytest.fixture
def locked(clerk, sign_in):
    """The clerk after five wrong passwords."""
    for _ in range(5):
        answer = sign_in(clerk, "chigau")
    assert answer.status_code == 429
    return clerk


def test_the_right_password_does_not_help_while_the_name_is_locked(locked, sign_in, client):
    answer = sign_in(locked)
    assert (answer.status_code, "_auth_user_id" in client.session) == (429, False)
    assert "15分" in answer.text


def test_another_address_does_not_help_while_the_name_is_locked(locked, client):
    typed = {"username": locked.username, "password": PASSWORD}
    assert client.post("/login/", typed, REMOTE_ADDR="192.0.2.7").status_code == 429


def test_a_name_that_nobody_has_is_locked_in_the_same_words(locked, sign_in):
    answers = [sign_in("dare-demo-nai", "chigau") for _ in range(5)]
    assert [answer.status_code for answer in answers] == [200, 200, 200, 200, 429]
    assert answers[-1].content == sign_in(locked).content


def test_the_lock_ends_by_itself_though_somebody_went_on_trying(locked, sign_in):
    AccessAttempt.objects.update(attempt_time=F("attempt_time") - timedelta(minutes=14))
    assert sign_in(locked, "chigau").status_code == 429
    AccessAttempt.objects.update(attempt_time=F("attempt_time") - timedelta(minutes=2))
    assert sign_in(locked).headers["Location"] == reverse("home")


def test_others_sign_in_from_the_same_address(locked, sign_in):
    other = person(Role.OFFICE)
    other.set_password(PASSWORD)
    other.save(update_fields=["password"])
    assert sign_in(other).headers["Location"] == reverse("home")


def test_the_administrator_lifts_the_lock_with_a_reason(locked, sign_in, client):
    client.force_login(person(Role.ADMIN))
    page = reverse("restore_sign_in", args=[locked.pk])
    assert client.post(page, {}).status_code == 422
    assert client.post(page, {"reason": "本人が窓口で申し出た"}).status_code == 303
    assert locked.history.first().history_change_reason == "本人が窓口で申し出た"
    client.logout()
    assert sign_in(locked).headers["Location"] == reverse("home")


def test_nobody_else_lifts_it(locked, client):
    client.force_login(person(Role.OFFICE))
    assert client.post(reverse("restore_sign_in", args=[locked.pk]), {"reason": "急ぎ"}).status_code == 403


def test_the_command_helps_the_administrator_who_is_locked_out(locked, sign_in):
    with pytest.raises(CommandError, match="いません"):
        call_command("restore_sign_in", "dare", reason="停止")
    call_command("restore_sign_in", locked.username, reason="停止")
    assert sign_in(locked).headers["Location"] == reverse("home")
