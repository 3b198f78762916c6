"""Signing in with the directory's password, against a real slapd."""

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from axes.models import AccessAttempt, AccessFailureLog, AccessLog
from django.urls import reverse

from history.writing import SYSTEM
from operations.diagnosis.connections import check_directory
from organization.models import Role, User
from signin.ldap import directory
from signin.ldap.backend import DOWN, LDAP_BACKEND
from tests.organization.factories import person
from tests.setup.ports import free_port
from tests.signin import slapd
from tests.signin.conftest import PASSWORD as LOCAL
from tests.signin.conftest import code_of
from tests.signin.slapd import PASSWORD

pytestmark = [pytest.mark.django_db, pytest.mark.sweep]
NORMAL, DISABLED = 512, 514


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    accounts = {"tanto": NORMAL, "taishoku": DISABLED, "kanri": NORMAL, "stranger": NORMAL}
    with slapd.served(tmp_path_factory.mktemp("slapd"), accounts) as found:
        yield found


@pytest.fixture(autouse=True)
def _configured(server, settings):
    settings.LDAP_SERVER, settings.LDAP_CA_FILE = [server[0]], server[2]
    settings.LDAP_BASE_DN = slapd.BASE
    settings.LDAP_BIND_DN, settings.LDAP_BIND_PASSWORD = slapd.READER, slapd.READERS_PASSWORD
    lockout, local = settings.AUTHENTICATION_BACKENDS
    settings.AUTHENTICATION_BACKENDS = [lockout, LDAP_BACKEND, local]
    settings.AXES_ENABLED = True


def account(username, role=Role.OFFICE, password=None, has_first_password=False):
    user = person(role)
    user.username = username
    user.save_as(SYSTEM, action="edit_organization")
    user.set_password(password)
    user.has_first_password = has_first_password
    user.save(update_fields=["password", "has_first_password"])
    return user


def is_in(client):
    return client.get(reverse("home")).status_code == 200


def nowhere():
    return f"ldaps://127.0.0.1:{free_port()}"


@pytest.mark.parametrize("way", ["ldaps", "starttls", "second server"])
def test_an_account_of_the_application_signs_in_and_is_logged(way, server, settings, sign_in, client):
    settings.LDAP_SERVER = {"ldaps": [server[0]], "starttls": [server[1]], "second server": [nowhere(), server[1]]}[way]
    account("tanto", password=LOCAL, has_first_password=True)  # issued, and never handed out
    sign_in("tanto", PASSWORD)
    assert is_in(client)
    assert AccessLog.objects.get().username == "tanto"
    assert "この画面では変更できません" in client.get(reverse("password_change")).text
    assert list(check_directory()) == []


def test_who_is_refused(sign_in, client):
    account("tanto", password=LOCAL)
    account("taishoku", password=LOCAL)
    for name, password in [
        ("tanto", "chigau"), ("tanto", ""), ("tanto", LOCAL), ("taishoku", PASSWORD), ("taishoku", LOCAL),
        ("stranger", PASSWORD), ("tan*", PASSWORD), ("tanto)(cn=*", PASSWORD), ("tanto\\", PASSWORD),
    ]:  # fmt: skip
        response = sign_in(name, password)
        assert (response.status_code, DOWN in response.text, is_in(client)) == (200, False, False), (name, password)
    assert User.objects.count() == 2
    assert directory.find("tan*") == []
    assert not directory.accepts(directory.find("tanto")[0], "")


def test_an_account_that_the_directory_lacks_keeps_its_own_password(sign_in, client):
    sign_in(account("gaibu", password=LOCAL), LOCAL)
    assert is_in(client)


def test_five_wrong_passwords_lock_the_name(sign_in, client):
    account("tanto")
    assert [sign_in("tanto", "chigau").status_code for _ in range(5)] == [200, 200, 200, 200, 429]
    assert (sign_in("tanto", PASSWORD).status_code, is_in(client)) == (429, False)
    assert AccessFailureLog.objects.count() >= 5


def test_the_second_factor_is_asked_and_changing_it_asks_the_directory_again(sign_in, client, later, settings):
    secret = generate_totp_secret()
    TOTP.activate(account("tanto"), secret)
    assert sign_in("tanto", PASSWORD).url == reverse("mfa_authenticate")
    assert not is_in(client)
    client.post(reverse("mfa_authenticate"), {"code": code_of(secret)})
    assert is_in(client)
    later(11)
    again = client.get(reverse("mfa_deactivate_totp")).url
    assert "パスワードが正しくありません" in client.post(again, {"password": "chigau"}).text
    client.post(again, {"password": PASSWORD})
    client.post(reverse("mfa_deactivate_totp"))
    assert not Authenticator.objects.filter(type=Authenticator.Type.TOTP).exists()


@pytest.mark.parametrize("fault", ["away", "other authority", "other authority, starttls", "other name", "reader"])
def test_a_directory_that_is_down_or_not_trusted_is_named_and_the_administrator_gets_in(
    fault, server, settings, sign_in, client, tmp_path
):
    if fault == "away":
        settings.LDAP_SERVER = [nowhere()]
    elif fault == "other name":
        settings.LDAP_SERVER = [server[0].replace("127.0.0.1", "localhost")]
    elif fault == "reader":
        settings.LDAP_BIND_PASSWORD = "chigau"
    else:
        settings.LDAP_SERVER = [server["starttls" in fault]]
        settings.LDAP_CA_FILE = slapd.certificate(tmp_path, "other")
    account("tanto")
    account("kanri", Role.ADMIN, LOCAL)
    for name in ("tanto", "dare-demo-nai", "kanri"):
        assert DOWN in sign_in(name, PASSWORD).text
    assert [attempt.username for attempt in AccessAttempt.objects.all()] == ["kanri"]  # nobody else's was tried
    assert "LDAP_SERVER" in next(check_directory()).message
    sign_in("kanri", LOCAL)
    assert is_in(client)
