"""はじめの画面: what an audit found and is not put right, and the audits to come."""

from datetime import timedelta

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.services.findings import confirm_improvement
from tests.audits.factories import DUE_ON, HELD_ON, TODAY, AuditItemFactory, found, planned, reported
from tests.home import dashboards
from tests.home.dashboards import days_left
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


def groups(user, day):
    return dashboards.groups(user, day, "audit")


def waiting(user, on=TODAY):
    return {group.code: [(row.title, days_left(row, on)) for row in group.rows] for group in groups(user, on)}


def test_a_finding_waits_for_its_department_then_for_the_office_until_it_is_done():
    AuditItemFactory()
    department = DepartmentFactory(name="住宅課")
    later = found(department, text="あとの指摘")
    first = found(department, due_on=HELD_ON + timedelta(days=30), text="さきの指摘")
    clerk, office, other = person(Role.CLERK, department), person(Role.OFFICE), person(Role.HEAD)
    days = {"さきの指摘": 9, "あとの指摘": (DUE_ON - TODAY).days}
    assert waiting(clerk) == waiting(office) == {"audit_findings": list(days.items())}
    assert waiting(other) == {}
    (group,) = groups(clerk, DUE_ON + timedelta(days=1))
    assert all(row.countdown.days < 0 for row in group.rows)
    for day, is_awaited in ((TODAY, True), (DUE_ON + timedelta(days=1), False)):
        assert {(row.verb, row.is_awaited) for row in groups(office, day)[0].rows} == {
            ("指摘事項の改善を督促する", is_awaited)
        }

    reported(first)
    assert waiting(clerk) == {"audit_findings": [("あとの指摘", days["あとの指摘"])]}
    assert waiting(office) == {"audit_findings": [("さきの指摘", None), ("あとの指摘", days["あとの指摘"])]}
    confirm_improvement(reported(later), actor=SYSTEM, on=TODAY)
    confirm_improvement(first, actor=SYSTEM, on=TODAY)
    assert waiting(clerk) == waiting(office) == {}


def test_an_audit_to_come_is_told_to_the_department_and_to_who_audits_it():
    audit = planned(DepartmentFactory(name="住宅課"))
    office = audit.auditors.get().department
    people = [person(Role.HEAD, audit.department), person(Role.CLERK, office), person(Role.AUDITOR), person(Role.IT)]
    assert [list(waiting(user)) for user in people] == [["audits"], ["audits"], ["audits"], []]
    before = audit.planned_on - timedelta(days=7)
    tasks = [groups(user, before)[0].rows[0] for user in people[:3]]
    assert (tasks[0].is_awaited, tasks[0].day, "事前点検" in tasks[0].detail) == (True, audit.planned_on, True)
    for task in tasks[1:]:
        assert (task.verb, task.is_awaited, days_left(task, before)) == ("監査を実施する", False, 7)
    (group,) = groups(people[0], HELD_ON + timedelta(days=1))
    assert (group.rows[0].detail, group.rows[0].is_awaited) == ("予定日を過ぎています", True)
