"""Signing in with the directory's password, against a real slapd."""

import socket
import subprocess
from contextlib import suppress
from multiprocessing import active_children
from threading import Thread

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from axes.models import AccessAttempt, AccessFailureLog, AccessLog
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.signin.ldap import directory
from nerima_core.signin.ldap.backend import DOWN, LDAP_BACKEND, REFUSED
from nerima_core.signin.names import AMBIGUOUS
from nerima_privacy.operations.diagnosis.connections import check_directory, check_usernames
from tests.organization.factories import person
from tests.setup.ports import free_port
from tests.signin import slapd
from tests.signin.conftest import PASSWORD as LOCAL
from tests.signin.conftest import code_of
from tests.signin.slapd import PASSWORD

pytestmark = [pytest.mark.django_db, pytest.mark.sweep]
guard = pytest.mark.slow  # CI runs these: a test's own tier comes before its module's
NORMAL, DISABLED = 512, 514


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    accounts = {"tanto": NORMAL, "taishoku": DISABLED, "kanri": NORMAL, "stranger": NORMAL}
    with slapd.served(tmp_path_factory.mktemp("slapd"), accounts) as found:
        yield found


@pytest.fixture(autouse=True)
def _configured(server, settings, monkeypatch):
    monkeypatch.setattr(directory, "_failed_at", {})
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
    assert [one.is_warning for one in check_directory()] == [True] * (way == "second server")
    assert list(check_usernames()) == []


@guard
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
    assert directory.password_error_code(directory.find("tanto")[0], "") is not None


def test_an_account_that_the_directory_lacks_keeps_its_own_password(sign_in, client):
    sign_in(account("gaibu", password=LOCAL), LOCAL)
    assert is_in(client)


@guard
def test_five_wrong_passwords_lock_the_name(sign_in, client):
    account("tanto")
    assert [sign_in("tanto", "chigau").status_code for _ in range(5)] == [200, 200, 200, 200, 429]
    assert (sign_in("tanto", PASSWORD).status_code, is_in(client)) == (429, False)
    assert AccessFailureLog.objects.count() >= 5


@guard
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


@guard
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
    sign_in("kanri", LOCAL)
    assert is_in(client)


@pytest.mark.parametrize("scheme", ["ldaps", "ldap"])
def test_a_server_that_never_finishes_tls_is_given_up_and_then_asked_last(
    scheme, server, settings, sign_in, client, monkeypatch
):
    held = []

    def stall(listener):
        with suppress(OSError):
            while True:
                held.append(listener.accept()[0])
                if scheme == "ldap" and held[-1].recv(999):
                    held[-1].send(bytes.fromhex("300c02010178070a010004000400"))  # agrees to STARTTLS

    monkeypatch.setattr(directory, "TIMEOUT", 2)
    account("tanto")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        Thread(target=stall, args=[listener], daemon=True).start()
        settings.LDAP_SERVER = [f"{scheme}://127.0.0.1:{listener.getsockname()[1]}", server[0]]
        sign_in("tanto", PASSWORD)
        listener.shutdown(socket.SHUT_RDWR)
    assert (is_in(client), len(held)) == (True, 1)
    with held[0] as connection:
        connection.settimeout(5)
        while connection.recv(999):  # until it is closed: nothing is left hanging
            pass
    assert active_children() == []


def test_an_expired_password_is_explained_and_a_lockout_reads_as_any_refusal(sign_in, client):
    for code, words in [("532", "有効期限が切れています"), ("773", "変更が必要です"), ("775", REFUSED)]:
        assert words in sign_in(account(f"code{code}"), PASSWORD).text
        assert not is_in(client)
    assert [attempt.username for attempt in AccessAttempt.objects.all()] == ["code775"]
    assert REFUSED in sign_in("dare-demo-nai", PASSWORD).text


@pytest.mark.parametrize(("name", "gets_in"), [("taishoku", False), ("kanri", False), ("gaibu", True)])
def test_an_administrators_own_password_does_not_count_while_the_directory_has_the_account(
    name, gets_in, sign_in, client
):
    sign_in(account(name, Role.ADMIN, LOCAL), LOCAL)
    assert is_in(client) == gets_in


def test_names_match_regardless_of_case_and_of_two_neither_is_guessed(sign_in, client):
    account("Tanto")
    sign_in("tANTO", PASSWORD)
    assert (is_in(client), AccessLog.objects.get().username) == (True, "Tanto")
    client.logout()
    account("tanto")
    assert AMBIGUOUS not in sign_in("tanto", "chigau").text
    for name in ("tanto", "Tanto", "TANTO"):
        assert (AMBIGUOUS in sign_in(name, PASSWORD).text, is_in(client)) == (True, False)
    (finding,) = check_usernames()
    assert ("「Tanto」と「tanto」" in finding.message, finding.is_warning) == (True, False)


@pytest.mark.parametrize("name", ["tanto", "darenimo"])
def test_all_spellings_of_a_name_share_one_lockout(name, sign_in):
    account("Tanto")
    spellings = [name[:at].upper() + name[at:] for at in range(5)]
    assert [sign_in(one, "chigau").status_code for one in spellings] == [200, 200, 200, 200, 429]


def test_doctor_names_a_base_without_accounts_or_without_any_of_the_users(settings):
    account("gaibu")
    assert ["LDAP_BASE_DN" in one.message for one in check_usernames()] == [True]
    settings.LDAP_BASE_DN = f"ou=empty,{slapd.BASE}"
    (finding,) = check_directory()
    assert ("利用者が見つかりません" in finding.message, finding.is_warning) == (True, False)


@pytest.mark.parametrize("uses_starttls", [False, True])
def test_doctor_names_each_cause(uses_starttls, server, settings, tmp_path):
    url = server[uses_starttls]
    settings.LDAP_SERVER = [url]
    subprocess.run(["openssl", "x509", "-in", server[2], "-outform", "DER", "-out", tmp_path / "ca.cer"], check=True)
    causes = {
        "発行した認証局": ("LDAP_CA_FILE", slapd.certificate(tmp_path, "other")),
        "DER 形式": ("LDAP_CA_FILE", str(tmp_path / "ca.cer")),
        "ホスト名と一致しません": ("LDAP_SERVER", [url.replace("127.0.0.1", "localhost")]),
        "ポートが閉じています": ("LDAP_SERVER", [nowhere()]),
        "TLS で通信できません": ("LDAP_SERVER", [server[1].replace("ldap:", "ldaps:")]),
        "LDAP_BIND_PASSWORD": ("LDAP_BIND_PASSWORD", "chigau"),
        "LDAP_BASE_DN": ("LDAP_BASE_DN", "dc=other"),
    }
    for cause, (name, wrong) in causes.items():
        right = getattr(settings, name)
        setattr(settings, name, wrong)
        (finding,) = check_directory()
        assert [words for words in causes if words in finding.message] == [cause], finding.message
        setattr(settings, name, right)


def test_a_name_signs_in_with_the_directorys_domain_and_with_no_other(sign_in, client, settings):
    settings.LDAP_DOMAINS = ["CITY"]
    account("tanto")
    own = ["tanto@example.jp", "Tanto@EXAMPLE.JP", r"EXAMPLE\tanto", "example￥tanto", r"city\tanto"]
    for name in [*own, "tanto@other.jp", "tanto@sub.example.jp", r"OTHER\tanto", r"\tanto", "tanto@", "@example.jp"]:
        sign_in(name, PASSWORD)
        assert is_in(client) == (name in own), name
        client.logout()
    assert [sign_in(name, "chigau").status_code for name in own] == [200, 200, 200, 200, 429]
    assert sign_in("tanto", PASSWORD).status_code == 429


def test_a_registered_name_with_a_domain_stays_its_own_account(sign_in):
    account("tanto")
    sign_in(account("tanto@example.jp", password=LOCAL), LOCAL)
    assert AccessLog.objects.get().username == "tanto@example.jp"
