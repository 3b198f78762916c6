"""二段階認証: what the ward asks of a role, setting it up, and signing in with it."""

from datetime import date

import pytest
from allauth.mfa.models import Authenticator
from django.core.management import call_command
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.signin.conftest import code_of

pytestmark = pytest.mark.django_db


@pytest.fixture
def set_up(client, sign_in):
    """Signs somebody in and registers an application; gives back its secret."""

    def register(user):
        sign_in(user)
        secret = client.get(reverse("mfa_activate_totp")).context["form"].secret
        answer = client.post(reverse("mfa_activate_totp"), {"code": code_of(secret)})
        assert answer.headers["Location"] == reverse("mfa_view_recovery_codes")
        return secret

    return register


def test_a_role_that_needs_it_gets_no_further_without(clerk, rule, sign_in, client):
    rule(Role.CLERK)
    sign_in(clerk)
    assert client.get(reverse("activity_list")).headers["Location"] == reverse("mfa_index")
    assert "二段階認証が必要です" in client.get(reverse("mfa_index")).text
    assert client.post(reverse("logout")).headers["Location"] == reverse("login")


@pytest.mark.parametrize("other", [{"role": Role.HEAD}, {"role": Role.CLERK, "valid_to": date(2022, 4, 1)}])
def test_a_rule_for_others_or_of_the_past_asks_nothing(clerk, rule, sign_in, client, other):
    rule(**other)
    sign_in(clerk)
    assert client.get(reverse("home")).status_code == 200


def test_setting_it_up_opens_the_other_pages_and_shows_the_recovery_codes_once(clerk, rule, set_up, client):
    rule(Role.CLERK)
    set_up(clerk)
    first, second = (client.get(reverse("mfa_view_recovery_codes")) for _ in range(2))
    code = first.context["unused_codes"][0]
    assert code in first.text
    assert code not in second.text
    assert client.get(reverse("activity_list")).status_code == 200


def test_after_the_password_comes_the_code_and_then_the_page_that_was_asked_for(clerk, set_up, sign_in, client):
    secret = set_up(clerk)
    client.post(reverse("logout"))
    assert sign_in(clerk, next="/search/").headers["Location"] == reverse("mfa_authenticate")
    assert "_auth_user_id" not in client.session
    assert client.get("/search/").headers["Location"].startswith(reverse("login"))
    refused = client.post(reverse("mfa_authenticate"), {"code": "000000"})
    assert "確認できませんでした" in refused.text
    answer = client.post(reverse("mfa_authenticate"), {"code": code_of(secret, steps=1)})
    assert answer.headers["Location"] == "/search/"


def test_a_code_in_full_width_digits_with_a_space_is_taken(clerk, set_up, sign_in, client):
    code = code_of(set_up(clerk), steps=1).translate(str.maketrans("0123456789", "０１２３４５６７８９"))
    client.post(reverse("logout"))
    sign_in(clerk)
    client.post(reverse("mfa_authenticate"), {"code": f"{code[:3]}　{code[3:]}"})
    assert "_auth_user_id" in client.session


def test_a_recovery_code_stands_in_once(clerk, set_up, sign_in, client):
    set_up(clerk)
    code = client.get(reverse("mfa_view_recovery_codes")).context["unused_codes"][0]
    for passes in (True, False):
        client.post(reverse("logout"))
        sign_in(clerk)
        client.post(reverse("mfa_authenticate"), {"code": code})
        assert ("_auth_user_id" in client.session) == passes


def test_five_wrong_codes_close_the_second_step_too(clerk, set_up, sign_in, client):
    secret = set_up(clerk)
    client.post(reverse("logout"))
    sign_in(clerk)
    for _ in range(5):
        client.post(reverse("mfa_authenticate"), {"code": "000000"})
    answer = client.post(reverse("mfa_authenticate"), {"code": code_of(secret, steps=1)})
    assert "受付を一時停止しています" in answer.text


def test_taking_it_away_later_asks_for_the_password(clerk, set_up, later, client):
    set_up(clerk)
    assert client.get(reverse("mfa_deactivate_totp")).status_code == 200
    later(minutes=11)
    answer = client.get(reverse("mfa_deactivate_totp"))
    assert answer.headers["Location"].startswith(reverse("account_reauthenticate"))
    assert "もう一度パスワード" in client.get(answer.headers["Location"]).text


def test_the_secret_stands_in_the_database_under_the_wards_key_which_can_be_changed(clerk, set_up, settings):
    secret = set_up(clerk)
    factor = Authenticator.objects.get(type="totp")
    assert secret not in str(factor.data)
    settings.CASE_KEYS = ["bmV3IGtleSBmb3IgdGhlIHRlc3RzIG9ubHksIDMyIGI=", *settings.CASE_KEYS]
    call_command("case_keys", "rewrap", verbosity=0)
    settings.CASE_KEYS = settings.CASE_KEYS[:1]
    assert Authenticator.objects.get(type="totp").wrap().validate_code(code_of(secret, steps=1))


def test_a_lost_telephone_is_forgotten_and_its_sessions_end(clerk, set_up, sign_in, client, client_of):
    set_up(clerk)
    office = client_of(person(Role.ADMIN))
    office.post(reverse("restore_sign_in", args=[clerk.pk]), {"forget_factors": "on", "reason": "紛失"})
    assert client.get(reverse("home")).status_code == 302
    assert sign_in(clerk).headers["Location"] == reverse("home")
