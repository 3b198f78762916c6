"""A leaver stays out and nobody is locked out for good, against a real slapd whose entries change."""

from io import StringIO
from itertools import count

import pytest
from django.core.cache import caches
from django.core.management import CommandError, call_command
from django.tasks import TaskContext
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import periodic_jobs
from nerima_core.notices import services as notices
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.tasks import send_notice, send_text
from nerima_core.organization import charge_holders, initial_passwords
from nerima_core.organization.admin import UserForm
from nerima_core.organization.models import AccessChange, Role
from nerima_core.signin.approvals import approve_access_change
from nerima_core.signin.ldap import directory
from nerima_core.signin.ldap.backend import LDAP_BACKEND
from nerima_privacy.operations import upgrade
from nerima_privacy.operations.diagnosis import report
from tests.client import Client
from tests.signin import slapd
from tests.signin.conftest import PASSWORD as LOCAL
from tests.signin.slapd import PASSWORD
from tests.signin.test_ldap import account, is_in, nowhere
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
STAFF = f"ou=職員,{slapd.BASE}"
LEAVERS = f"ou=退職者,{slapd.BASE}"
COMPARISON = "利用者と認証基盤の照合"
NEW = "atarashii-aikotoba"
DISABLE = "modify\nreplace: userAccountControl\nuserAccountControl: 514"
ENABLE = "modify\nreplace: userAccountControl\nuserAccountControl: 512"
MOVE = "modrdn\nnewrdn: cn={name}\ndeleteoldrdn: 1\nnewsuperior: " + LEAVERS
WAYS_TO_LEAVE = {
    "disabled": [DISABLE],
    "disabled and moved": [DISABLE, MOVE],
    "renamed": ["modify\nreplace: sAMAccountName\nsAMAccountName: old-{name}"],
    "deleted": ["delete"],
}
_numbers = count(100)


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with slapd.served(tmp_path_factory.mktemp("slapd"), {}) as found:
        for unit in (STAFF, LEAVERS):
            slapd.change(found, f"dn: {unit}\nobjectClass: organizationalUnit\n")
            slapd.change(found, f"dn: cn=colleague,{unit}\nobjectClass: user\nsAMAccountName: colleague\n")
        slapd.change(found, f"dn: cn=all,ou=empty,{slapd.BASE}\nobjectClass: group\nsAMAccountName: all\n")
        yield found


@pytest.fixture(autouse=True)
def _configured(server, settings):
    caches["counts"].clear()
    settings.LDAP_SERVER = [server[0]]
    settings.LDAP_CA_FILE = server[2]
    settings.LDAP_BASE_DN = STAFF
    settings.LDAP_BIND_DN = slapd.READER
    settings.LDAP_BIND_PASSWORD = slapd.READERS_PASSWORD
    lockout, local = settings.AUTHENTICATION_BACKENDS
    settings.AUTHENTICATION_BACKENDS = [lockout, LDAP_BACKEND, local]


@pytest.fixture
def employee(server):
    """Make a user with a local password from earlier days, and an entry that the application has not seen yet."""

    def make(role=Role.OFFICE, password=LOCAL):
        name = f"mihon{next(_numbers)}"
        attributes = f"sAMAccountName: {name.upper()}\nuserPassword: {PASSWORD}\naccountExpires: {2**63 - 1}"
        slapd.change(server, f"dn: cn={name},{STAFF}\nobjectClass: user\nuserAccountControl: 512\n{attributes}\n")
        return account(name, role, password)

    return make


@pytest.fixture
def change(server):
    def apply(user, *changes):
        for ldif in changes:
            slapd.change(server, f"dn: cn={user.username},{STAFF}\nchangetype: {ldif.format(name=user.username)}\n")

    return apply


def gets_in(user, password):
    browser = Client()
    browser.post(reverse("login"), {"username": user.username, "password": password})
    return "_auth_user_id" in browser.session


def compare_hourly():
    periodic_jobs.repeat(COMPARISON, timezone.now())


def compare_in_upgrade():
    dict(upgrade.steps(None))[COMPARISON](print)


def restore(user, flag):
    output = StringIO()
    call_command("restore_sign_in", user.username, flag, reason="設定の誤り", stdout=output)
    return output.getvalue()


def doctor():
    (check,) = (check for check in report.INSTALLATION if check.code == "accounts")
    return "\n".join(finding.message for finding in check.run())


@pytest.mark.parametrize("role", [Role.OFFICE, Role.ADMIN])
@pytest.mark.parametrize("way", WAYS_TO_LEAVE)
def test_a_leaver_stays_out_even_in_a_later_outage(way, role, employee, change, settings):
    user = employee(role)
    assert gets_in(user, PASSWORD)
    change(user, *WAYS_TO_LEAVE[way])
    assert not gets_in(user, LOCAL)
    assert not gets_in(user, PASSWORD)
    settings.LDAP_SERVER = [nowhere()]
    assert not gets_in(user, LOCAL)


@pytest.mark.both_engines
@pytest.mark.parametrize("compare", [compare_in_upgrade, compare_hourly])
def test_stored_accounts_are_covered_without_a_sign_in(compare, employee, change, monkeypatch):
    monkeypatch.setattr(directory, "_NAMES_A_CONNECTION", 3)
    enabled, disabled, inactive = (employee() for _ in range(3))
    outsider = account("gaibu", password=LOCAL)
    change(disabled, DISABLE)
    inactive.store_as(SYSTEM, action="edit_organization", is_active=False)
    compare()
    with nothing_written():
        compare()
    inactive.refresh_from_db()
    inactive.store_as(SYSTEM, action="edit_organization", is_active=True)
    for user in (enabled, disabled, inactive):
        change(user, MOVE)
        assert not gets_in(user, LOCAL)
    assert gets_in(outsider, LOCAL)


def test_an_outage_stops_no_upgrade_and_is_reported(employee, settings):
    employee()
    settings.LDAP_SERVER = [nowhere()]
    with nothing_written():
        compare_in_upgrade()
    assert "照合できません" in doctor()
    with pytest.raises(directory.Unavailable):  # so the worker tries again
        compare_hourly()


@pytest.mark.parametrize("way", [*WAYS_TO_LEAVE, "expired"])
def test_a_leavers_open_session_ends(way, employee, change, sign_in, client, later):
    user = employee()
    sign_in(user, PASSWORD)
    later(6)
    assert is_in(client)
    change(user, *WAYS_TO_LEAVE.get(way, ["modify\nreplace: accountExpires\naccountExpires: 132000000000000000"]))
    later(11)
    assert client.get(reverse("home")).status_code == 302
    assert not user.sessions.exists()


def test_an_outage_ends_no_session_and_holds_up_one_request(
    employee, change, client_of, later, settings, server, caplog, monkeypatch
):
    leaver = employee()
    browsers = [client_of(user) for user in (leaver, employee(), account("gaibu"))]
    compare_hourly()
    settings.LDAP_SERVER = [nowhere()]
    later(20)
    with monkeypatch.context() as patch:
        patch.setattr("nerima_core.signin.visits.interval_number", lambda seconds: 1)
        assert [is_in(browser) for browser in browsers] == [True, True, True]
    assert caplog.text.count("directory is unavailable") == 1
    change(leaver, DISABLE)
    settings.LDAP_SERVER = [server[0]]
    assert [is_in(browser) for browser in browsers] == [False, True, True]


def test_an_account_that_is_enabled_again_signs_in_anew(employee, change, client_of):
    user = employee()
    browser = client_of(user)
    change(user, DISABLE)
    compare_hourly()
    change(user, ENABLE)
    assert gets_in(user, PASSWORD)
    assert not is_in(browser)


def test_only_an_administrator_gets_in_while_the_directory_is_down_or_not_set(employee, settings):
    users = [employee(Role.ADMIN), employee()]
    compare_hourly()
    assert [gets_in(user, LOCAL) for user in users] == [False, False]
    settings.LDAP_SERVER = [nowhere()]
    assert [gets_in(user, LOCAL) for user in users] == [True, False]
    settings.LDAP_SERVER = []
    settings.AUTHENTICATION_BACKENDS = [path for path in settings.AUTHENTICATION_BACKENDS if path != LDAP_BACKEND]
    assert [gets_in(user, LOCAL) for user in users] == [True, False]
    assert users[1].username in doctor()
    with pytest.raises(CommandError, match="LDAP_SERVER"):
        restore(users[1], "--directory")


def test_the_commands_let_an_administrator_in_when_the_base_is_wrong(employee, settings, monkeypatch):
    admin = employee(Role.ADMIN, password=None)
    compare_hourly()
    settings.LDAP_BASE_DN = LEAVERS
    assert not gets_in(admin, PASSWORD)
    monkeypatch.setattr("getpass.getpass", lambda prompt: NEW)
    with pytest.raises(CommandError, match="--local"):
        call_command("changepassword", admin.username)
    assert "パスワードが未設定" in restore(admin, "--local")
    call_command("changepassword", admin.username)
    assert gets_in(admin, NEW)

    settings.LDAP_BASE_DN = STAFF
    compare_hourly()
    assert gets_in(admin, NEW)
    assert f"{admin.username}。認証基盤に戻すには" in doctor()
    restore(admin, "--directory")
    assert (gets_in(admin, NEW), gets_in(admin, PASSWORD)) == (False, True)
    assert [entry.kind for entry in AccessChange.objects.order_by("pk")] == ["local", "password", "directory"]


def test_the_page_makes_an_account_local_with_a_second_administrator(employee, change, client_of):
    admin = employee(Role.ADMIN)
    approver = employee(Role.ADMIN)
    user = employee()
    compare_hourly()
    change(user, MOVE)
    browser = client_of(admin)
    page = reverse("restore_sign_in", args=[user.pk])
    browser.post(page, {"reason": "停止の解除のみ"})
    for _ in range(2):
        browser.post(page, {"make_local": "on", "reason": "派遣"})
    assert "承認後" in browser.get(reverse("people_list")).text
    assert not gets_in(user, LOCAL)
    approve_access_change(AccessChange.objects.get(), actor=approver)
    assert gets_in(user, LOCAL)
    users_browser = client_of(user)
    browser.post(page, {"hand_to_directory": "on", "reason": "派遣の終了"})
    assert not is_in(users_browser)
    assert not gets_in(user, LOCAL)


@pytest.mark.parametrize(("role", "has_one"), [(Role.OFFICE, False), (Role.ADMIN, True)])
def test_no_page_takes_a_password_that_would_not_count(role, has_one, employee, sign_in, client):
    user = employee(role)
    sign_in(user, PASSWORD)
    assert client.post(reverse("account_reauthenticate"), {"password": LOCAL}).context["form"].errors
    assert ("old_password" in client.get(reverse("password_change")).text) == has_one
    client.post(reverse("password_change"), {"old_password": LOCAL, "new_password1": NEW, "new_password2": NEW})
    user.refresh_from_db()
    assert user.check_password(NEW) == has_one
    typed = {"username": user.username, "name": user.name, "is_active": "on", "new_password": LOCAL}
    assert UserForm(typed, instance=user).is_valid() == has_one


def test_first_passwords_leave_out_the_directorys_accounts(employee):
    employee(password=None)
    outsider = account("gaibu")
    compare_hourly()
    assert list(initial_passwords.users_needing_password()) == [outsider]


@pytest.mark.parametrize(("route", "arguments"), [("people_list", []), ("master_rows", ["users"])])
def test_doctor_and_the_lists_name_the_accounts_that_the_directory_lacks(route, arguments, employee, change, client_of):
    admin = employee(Role.ADMIN)
    leaver = employee()
    compare_hourly()
    assert doctor() == ""
    outsider = account("gaibu")
    change(leaver, MOVE)
    with nothing_written():
        assert f"ログインできない利用者：{leaver.username}。" in doctor()
        assert "パスワードを使用する利用者：gaibu。" in doctor()
    rows = client_of(admin).get(reverse(route, args=arguments)).text.split("<tbody")[1].split("</tr>")
    marked = "".join(row for row in rows if "ディレクトリーになし" in row)
    assert [user.username in marked for user in (admin, leaver, outsider)] == [False, True, True]


def test_a_base_without_any_account_signs_nobody_out(employee, settings, client_of, later):
    admin = employee(Role.ADMIN)
    browsers = [client_of(admin), client_of(employee())]
    compare_hourly()
    settings.LDAP_BASE_DN = f"ou=empty,{slapd.BASE}"
    with nothing_written():
        compare_in_upgrade()
    later(6)
    assert [is_in(browser) for browser in browsers] == [True, True]
    assert gets_in(admin, LOCAL)
    assert "アカウントが1件もない" in doctor()


def test_a_group_is_no_account(employee, change, server):
    present = employee()
    leaver = employee()
    outsider = account("soumu", password=LOCAL)
    change(leaver, DISABLE)
    for user in (present, leaver, outsider):
        slapd.change(server, f"dn: cn=g-{user.username},{STAFF}\nobjectClass: group\nsAMAccountName: {user.username}\n")
    compare_hourly()
    leaver.refresh_from_db()
    assert leaver.is_shut_out
    assert gets_in(present, PASSWORD)
    assert gets_in(outsider, LOCAL)


def test_doctor_says_when_it_cannot_tell_who_is_disabled(employee, change):
    readable = employee()
    unreadable = employee()
    change(unreadable, "modify\ndelete: userAccountControl")
    words = doctor()
    assert "userAccountControl" in words
    assert (readable.username in words, unreadable.username in words) == (False, True)


@pytest.mark.parametrize("way", ["disabled", "deleted"])
def test_a_leaver_is_no_staff_and_gets_no_mail(way, employee, change, mailoutbox):
    today = timezone.localdate()
    user = employee(Role.CLERK)
    user.store_as(SYSTEM, action="edit_organization", email="mihon@example.jp")
    compare_hourly()
    assert charge_holders.staffed([Role.CLERK], today).exists()
    notices.tell(user, "見本")
    notices.mail([user], "見本", mailable("見本"))
    change(user, *WAYS_TO_LEAVE[way])
    compare_hourly()
    assert not charge_holders.staffed([Role.CLERK], today).exists()
    assert charge_holders.holders([Role.CLERK], today) == []
    for task in (send_notice, send_text):  # queued before they left
        entry = DBTaskResult.objects.get(task_path=task.module_path)
        task.call(TaskContext(task_result=entry.task_result), *entry.task_result.args)
    assert mailoutbox == []
