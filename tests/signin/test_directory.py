"""庁内の認証基盤: signing in from a ward's directory (OpenID Connect), a real one that the test serves."""

import re
from html import unescape
from urllib.parse import urlsplit

import oidc_provider_mock
import pytest
import requests
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.core.management import call_command
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.signin.services import LACKS
from tests.setup.ports import free_port
from tests.signin.conftest import PASSWORD, code_of

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def directory():
    """The address of a directory; it lets everybody in and tells their name as their mail address."""
    with oidc_provider_mock.run_server_in_thread() as server:
        yield f"http://localhost:{server.server_port}"


@pytest.fixture
def come(client, directory, settings):
    """Comes from the directory under a name, having asked for the search page; gives back the application's answer."""
    app = {"provider_id": "directory", "client_id": "ward", "secret": "x", "settings": {"server_url": directory}}
    settings.SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"OAUTH_PKCE_ENABLED": True, "APPS": [app]}}
    settings.OIDC_SERVER, settings.OIDC_NAME, settings.OIDC_USERNAME_CLAIM = directory, "庁内のアカウント", "email"

    def sign_in(name, link="/login/from/directory/?next=/search/", **more):
        there = client.get(link)
        back = requests.post(there.headers["Location"], {"sub": name} | more, allow_redirects=False, timeout=10)
        address = urlsplit(back.headers["Location"])
        return client.get(f"{address.path}?{address.query}")

    return sign_in


def test_whom_the_office_knows_signs_in_and_gets_the_page_that_was_asked_for(come, clerk, client):
    assert "庁内のアカウントでログイン" in client.get(reverse("login")).text
    assert come(clerk.username).headers["Location"] == "/search/"
    assert client.get("/search/").status_code == 200


def test_whom_the_office_does_not_know_is_told_so_and_no_account_is_made(come, client):
    answer = come("dare")
    assert (answer.status_code, "_auth_user_id" in client.session) == (403, False)
    assert "利用者として登録されていません" in answer.text
    assert not User.objects.filter(username="dare").exists()


def test_a_name_matches_regardless_of_case_and_of_two_neither_is_guessed(come, client):
    User(username="Kato", name="見本").save_as(SYSTEM, action="edit_organization")
    assert come("\N{KELVIN SIGN}ato").status_code == 403
    assert come("kATO").headers["Location"] == "/search/"
    client.logout()
    User(username="kato", name="見本").save_as(SYSTEM, action="edit_organization")
    answer = come("kato")
    assert (answer.status_code, "大文字と小文字" in answer.text, "_auth_user_id" in client.session) == (
        403,
        True,
        False,
    )


def test_who_has_left_does_not_come_in_by_the_directory_either(come, clerk):
    clerk.is_active = False
    clerk.save_as(SYSTEM, action="edit_organization", reason="退職")
    assert come(clerk.username).status_code == 403


def test_the_wards_rule_of_a_second_factor_holds_for_them_too(come, clerk, rule, client):
    rule(Role.CLERK)
    come(clerk.username)
    assert client.session[LACKS]


def test_nobody_who_comes_from_there_is_asked_to_change_a_password(come, clerk, client):
    clerk.has_first_password = True
    clerk.save(update_fields=["has_first_password"])
    come(clerk.username)
    assert client.get("/search/").status_code == 200


def test_who_turns_back_at_the_directory_is_told_what_to_do(come, clerk):
    answer = come(clerk.username, action="deny")
    assert (answer.status_code, "確認できませんでした" in answer.text) == (403, True)


@pytest.mark.parametrize("page", ["openid_connect_login", "openid_connect_callback"])
def test_a_directory_that_is_down_gives_the_failure_page(come, client, settings, page):
    there = client.get(reverse("openid_connect_login", args=["directory"])).headers["Location"]
    [app] = settings.SOCIALACCOUNT_PROVIDERS["openid_connect"]["APPS"]
    app["settings"]["server_url"] = f"http://127.0.0.1:{free_port()}"
    answer = client.get(f"{reverse(page, args=['directory'])}?code=1&{urlsplit(there).query}")
    assert (answer.status_code, "認証基盤が応答しませんでした" in answer.text) == (403, True)


def test_the_local_password_ends_with_the_first_sign_in_unless_the_account_is_made_local(come, clerk, client, sign_in):
    def password_counts():
        client.logout()
        return sign_in(clerk).status_code == 302

    assert password_counts()
    come(clerk.username)
    assert client.post(reverse("account_reauthenticate"), {"password": PASSWORD}).context["form"].errors
    assert not password_counts()
    assert "そのボタンでログイン" in sign_in(clerk).text
    call_command("restore_sign_in", clerk.username, "--local", reason="認証基盤の障害")
    come(clerk.username)
    assert password_counts()
    call_command("restore_sign_in", clerk.username, "--directory", reason="復旧")
    assert not password_counts()


def link_to_sign_in_again(client, route):
    page = client.get(reverse(route), follow=True)
    assert page.status_code == 200
    assert 'type="password"' not in page.text
    return unescape(re.search(r'href="(/login/from/[^"]+)"', page.text)[1])


@pytest.mark.parametrize("is_required", [False, True])
def test_a_second_factor_is_added_later_by_signing_in_again(is_required, come, clerk, client, later, rule):
    if is_required:
        rule(Role.CLERK)
    clerk.set_unusable_password()
    clerk.save(update_fields=["password"])
    come(clerk.username)
    later(11)
    link = link_to_sign_in_again(client, "mfa_activate_totp")
    assert "prompt=login" in client.get(link).url
    assert come(clerk.username, link).url == reverse("mfa_activate_totp")
    secret = client.get(reverse("mfa_activate_totp")).context["form"].secret
    client.post(reverse("mfa_activate_totp"), {"code": code_of(secret)})
    assert Authenticator.objects.filter(user=clerk, type=Authenticator.Type.TOTP).exists()


def test_signing_in_again_asks_for_the_second_factor_that_is_there(come, clerk, client, later):
    secret = generate_totp_secret()
    TOTP.activate(clerk, secret)
    client.post(come(clerk.username).url, {"code": code_of(secret)})
    later(11)
    assert come(clerk.username, link_to_sign_in_again(client, "mfa_add_webauthn")).url == reverse("mfa_authenticate")
    page = client.post(reverse("mfa_authenticate"), {"code": code_of(secret, steps=1)}, follow=True)
    assert (page.status_code, page.request["PATH_INFO"]) == (200, reverse("mfa_add_webauthn"))
