"""No way of writing leaves a day, from today on, without an active administrator."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import accounts
from nerima_core.organization.errors import LastAdministrator
from nerima_core.organization.models import AccessChange, Assignment, OrganizationChange, Role, User
from nerima_core.organization.reorganizing import reorganize
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_core.organization.staff_moves.plans import Plan, StaffMoveLine
from nerima_core.organization.staffing import hand_over
from nerima_core.signin.approvals import approve_access_change
from tests.exchange.test_organization_tables import charge, messages
from tests.organization.factories import AssignmentFactory, DepartmentFactory, UserFactory, person
from tests.writes import nothing_written, refused

pytestmark = pytest.mark.django_db
ADVICE = "先に別の管理者を登録してください。"


def day(offset):
    return timezone.localdate() + timedelta(days=offset)


def administrator(**period):
    return AssignmentFactory(role=Role.ADMIN, department=DepartmentFactory(name="総務課", parent=organ()), **period)


def organ():
    return Assignment.objects.earliest("pk").department.parent


def saved(row, **values):
    return row.store_as(SYSTEM, action="edit_organization", reason="見本", **values)


def send(client, url, **changes):
    (form,) = html.fromstring(client.get(url).text).xpath("//form[.//*[@name='change_reason']]")
    values = dict(form.form_values()) | {"change_reason": "異動のため"} | changes
    return client.post(url, {name: value for name, value in values.items() if value is not None})


@pytest.fixture
def only(client):
    user = person(Role.ADMIN, DepartmentFactory(name="収納課"))
    client.force_login(user)
    return user


def test_no_form_takes_the_only_administrator_away(client, only):
    role = only.assignments.get()
    user_pages = [reverse("edit_master", args=["users", only.pk])]
    user_pages.append(reverse("admin:organization_user_change", args=[only.pk]))
    role_pages = [reverse("edit_master", args=["assignments", role.pk])]
    role_pages.append(reverse("admin:organization_assignment_change", args=[role.pk]))
    inactive = UserFactory(is_active=False)
    role_changes = [{"role": "clerk"}, {"user": inactive.pk}, {"valid_from": day(1)}, {"last_day": day(400)}]
    cases = [(url, {"is_active": None}) for url in user_pages]
    cases += [(url, changes) for url in role_pages for changes in role_changes]
    cases.append((reverse("end_master", args=["assignments", role.pk]), {"last_day": day(400)}))
    for url, changes in cases:
        page = send(client, url, **changes).text
        assert (ADVICE in page, 'value="異動のため"' in page) == (True, True), (url, changes)
    assert (User.objects.get(pk=only.pk).is_active, only.history.count(), role.history.count()) == (True, 1, 1)


@pytest.mark.both_engines
def test_the_refusal_names_the_first_day_that_nobody_covers(only):
    administrator(valid_to=day(30))
    edited = User.objects.get(pk=only.pk)
    edited.is_active = False
    with pytest.raises(LastAdministrator, match=f"{format_date(day(30))}から"):
        accounts.save_user(edited, password="", actor=only, reason="退職")
    assert User.objects.get(pk=only.pk).is_active


@pytest.mark.parametrize(("begins", "is_saved"), [(10, True), (11, False)])
def test_a_successor_must_begin_on_the_day_after_the_last(client, only, begins, is_saved):
    administrator(valid_from=day(begins))
    send(client, reverse("end_master", args=["assignments", only.assignments.get().pk]), last_day=day(9))
    assert (only.assignments.get().valid_to == day(10)) is is_saved


def test_a_stored_gap_may_shrink_and_not_grow(client, only):
    role = saved(only.assignments.get(), valid_to=day(10))
    url = reverse("edit_master", args=["assignments", role.pk])
    assert ADVICE in send(client, url, last_day=day(5)).text
    send(client, url, last_day=day(19))
    send(client, reverse("edit_master", args=["users", only.pk]), name="見本 改姓")
    assert (only.assignments.get().valid_to, User.objects.get(pk=only.pk).name) == (day(20), "見本 改姓")


def test_a_ward_without_an_administrator_can_begin():
    DepartmentFactory(name="収納課")
    assert messages("users", charge("mihon01", "見本 花子", "収納課", "所管課 担当")) == {}


def test_moves_and_reorganisations_look_beyond_their_own_day(only):
    administrator(valid_to=day(30))
    assert ADVICE in "".join(Plan([StaffMoveLine(only)], day(5), actor=only).faults)
    with refused(LastAdministrator):
        hand_over(only, on=day(5), actor=only, reason="異動")
    with refused(LastAdministrator):
        reorganize([only.assignments.get().department], [], on=day(5), actor=only, reason="廃止")


def test_a_move_stays_once_a_later_day_depends_on_it(only):
    saved(only.assignments.get(), valid_to=day(30))
    clerk = person(Role.CLERK, only.assignments.get().department)
    department = clerk.assignments.get().department
    hand_over(clerk, on=day(5), actor=only, reason="異動", new_department=department, new_role=Role.ADMIN)
    with refused(LastAdministrator):
        cancel_change(OrganizationChange.objects.get(), actor=only, reason="誤り")


def test_an_import_looks_beyond_today(only):
    key = str(only.assignments.get().pk)
    row = charge(only.username, only.name, "収納課", "管理者", 管理番号=key, 終了日=day(400).isoformat())
    with nothing_written():
        assert ADVICE in messages("users", row)["終了日"]


def test_an_approval_does_not_take_away_what_has_become_the_last_role(only):
    other, role = administrator(), only.assignments.get()
    role.role = Role.OFFICE
    accounts.save_assignment(role, actor=only, reason="異動")
    saved(other, valid_to=day(30))
    with refused(LastAdministrator):
        approve_access_change(AccessChange.objects.get(status="pending"), actor=other.user)


def test_the_only_administrator_is_not_handed_to_a_directory_that_has_disabled_them(client, only, settings):
    settings.LDAP_SERVER = ["ldaps://127.0.0.1"]
    saved(only, sign_in_method="local", directory_state="disabled")
    answer = client.post(reverse("restore_sign_in", args=[only.pk]), {"hand_to_directory": "on", "reason": "切替え"})
    assert (answer.status_code, ADVICE in answer.text) == (422, True)
    assert User.objects.get(pk=only.pk).is_in_service
