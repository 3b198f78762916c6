"""庁内の認証基盤: signing in from a ward's directory (OpenID Connect), a real one that the test serves."""

from urllib.parse import urlsplit

import oidc_provider_mock
import pytest
import requests
from django.urls import reverse

from history.writing import SYSTEM
from organization.models import Role, User
from signin.services import LACKS
from tests.setup.ports import free_port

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

    def sign_in(name, **more):
        there = client.get(reverse("openid_connect_login", args=["directory"]), {"next": "/search/"})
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
