"""権限の変更: a reason, a notice, the auditor's home, and a second administrator."""

from datetime import date, timedelta

import pytest
from allauth.mfa.models import Authenticator
from django.contrib.auth.hashers import check_password
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import actions
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.models import Link
from nerima_core.organization.access_changes import ApprovalRequired
from nerima_core.organization.admin import OrganizationAdmin
from nerima_core.organization.models import AccessChange, Assignment, Role, User
from nerima_core.organization.services import assign
from nerima_core.organization.staffing import hand_over
from tests.client import Client
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, UserFactory, person

pytestmark = pytest.mark.django_db
PASSWORD = "nagai-kotoba-2022"


@pytest.fixture
def department():
    return DepartmentFactory()


@pytest.fixture
def admin(department):
    return person(Role.ADMIN, department)


@pytest.fixture
def second(department):
    return person(Role.ADMIN, department)


@pytest.fixture
def auditor(department):
    return person(Role.AUDITOR, department)


def browser(user):
    client = Client()
    client.force_login(User.objects.get(pk=user.pk))
    return client


def add_role(admin, user, department, role=Role.OFFICE, **more):
    values = {"user": user.pk, "department": department.pk, "role": role, "valid_from": "R2.4.1"}
    return browser(admin).post(reverse("admin:organization_assignment_add"), values | more)


def set_password(admin, user):
    values = {"username": user.username, "name": user.name, "is_active": "on", "change_reason": "失念"}
    url = reverse("admin:organization_user_change", args=[user.pk])
    assert browser(admin).post(url, values | {"new_password": PASSWORD}).status_code == 302


def decide(user, action="approve_access_change"):
    request = AccessChange.objects.filter(status="pending").first() or AccessChange.objects.last()
    return browser(user).post(reverse(action, args=[request.pk]))


def roles(user):
    return User.objects.get(pk=user.pk).roles_today


def test_a_role_that_reads_needs_a_reason_and_another_does_not(admin, department):
    user = UserFactory()
    assert "この役割を付与する理由を入力してください。" in add_role(admin, user, department).content.decode()
    with pytest.raises(ReasonRequired):
        assign(user, department, Role.CLERK, actor=admin)
    assert add_role(admin, user, department, Role.SECRETARIAT).status_code == 302
    assert (roles(user), AccessChange.objects.count()) == ({"secretariat"}, 0)
    assert add_role(admin, user, department, change_reason=actions.label(OrganizationAdmin.action)).status_code == 302


def test_the_only_administrator_gets_the_role_and_everybody_is_told_that_it_is_backdated(admin, auditor, department):
    office = person(Role.OFFICE, department)
    add_role(admin, admin, department, change_reason="兼務")
    assert "office" in roles(admin)
    listed = browser(auditor).get(reverse("access_change_list")).text
    for told in (auditor.notices.get().text, office.notices.get().text, listed):
        assert all(words in told for words in ("役割「情報公開課」の付与", "令和2年4月1日", "【遡及】", "兼務"))


@pytest.mark.both_engines
def test_ones_own_role_waits_for_the_second_administrator(admin, second, auditor, department):
    assert add_role(admin, admin, department, change_reason="兼務").url == reverse("access_change_list")
    assert "承認依頼" in second.notices.get().text
    assert "権限の変更を承認する" in browser(second).get("/").content.decode()
    decide(admin)
    assert decide(auditor).status_code == 403
    assert roles(admin) == {"admin"}

    decide(second)

    assert Assignment.objects.get(user=admin, role="office").valid_from == date(2020, 4, 1)
    assert f"{admin.name}の申請を承認" in auditor.notices.get().text
    assert decide(second).status_code == 409


def test_a_rejected_request_changes_nothing(admin, second, department):
    add_role(admin, admin, department, change_reason="兼務")
    decide(second, "reject_access_change")
    assert (roles(admin), "却下されました" in admin.notices.get().text) == ({"admin"}, True)


def test_ones_own_role_is_shortened_at_once_and_backdated_only_with_approval(admin, second, department):
    today = timezone.localdate()
    own = assign(admin, department, Role.OFFICE, actor=second, valid_from=today, reason="兼務")
    url = reverse("admin:organization_assignment_change", args=[own.pk])
    values = {"user": admin.pk, "department": department.pk, "role": "office", "change_reason": "修正"}
    browser(admin).post(url, values | {"valid_from": "R2.4.1"})
    browser(admin).post(url, values | {"valid_from": str(today), "last_day": str(today + timedelta(days=8))})
    own.refresh_from_db()
    assert (own.valid_from, own.valid_to) == (today, today + timedelta(days=9))
    assert AccessChange.objects.filter(status="pending").count() == 1


def test_a_hand_over_to_oneself_is_refused_whole(admin, second, department):
    office = person(Role.OFFICE, department)
    with pytest.raises(ApprovalRequired, match=second.name):
        hand_over(office, on=timezone.localdate(), actor=admin, reason="異動", successor=admin)
    assert (roles(admin), roles(office)) == ({"admin"}, {"office"})


def test_an_import_is_told_in_one_notice_and_gives_no_role_to_who_imports(admin, second, auditor, department, tmp_path):
    def run(*users):
        rows = [f"{user.username},{user.name},{department.name},情報公開課" for user in users]
        (tmp_path / "a.csv").write_text("\n".join(["利用者名,氏名・表示名,所属,役割", *rows]))
        call_command("import_register", "users", tmp_path / "a.csv", "--as", admin.username)

    run(UserFactory(), UserFactory())
    assert "（ほか1件）" in auditor.notices.get().text
    with pytest.raises(Exception, match="他の管理者"):
        run(admin)
    assert roles(admin) == {"admin"}


def test_anothers_password_is_told_and_waits_for_the_second_administrator_outside_of_the_trail(admin, second, auditor):
    set_password(admin, auditor)
    encoded = AccessChange.objects.get().password
    assert not User.objects.get(pk=auditor.pk).check_password(PASSWORD)
    decide(second)
    auditor.refresh_from_db()
    assert (check_password(PASSWORD, auditor.password), auditor.has_first_password) == (True, True)
    assert "パスワードの設定" in auditor.notices.get().text
    end_transaction()
    assert not Link.objects.filter(content__contains=encoded).exists()
    assert not AccessChange.objects.exclude(password="").exists()


def test_the_only_administrator_sets_a_password_at_once_and_it_is_told(admin, auditor):
    set_password(admin, auditor)
    assert User.objects.get(pk=auditor.pk).check_password(PASSWORD)
    assert "失念" in auditor.notices.get().text


def test_a_second_factor_goes_with_the_approval(admin, second, auditor):
    Authenticator.objects.create(user=auditor, type="webauthn", data={})
    browser(admin).post(reverse("restore_sign_in", args=[auditor.pk]), {"forget_factors": "on", "reason": "紛失"})
    assert Authenticator.objects.exists()
    decide(second)
    assert not Authenticator.objects.exists()
    assert "二段階認証の登録の削除" in auditor.notices.get().text


def test_deactivating_the_other_administrator_is_reported_once(admin, second):
    second.is_active = False
    for _ in range(2):
        second.save_as(admin, action="edit_organization", reason="休職")
    [change] = AccessChange.objects.filter(user=second)
    assert (change.summary, change.actor, change.reason) == ("管理者の無効化", admin, "休職")
