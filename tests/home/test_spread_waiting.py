"""はじめの画面: inquiries that a department has to answer, and those of the office that wait for answers."""

from datetime import timedelta

import pytest
from django.utils import timezone

from incidents.spreading.services.spread_answers import answer_spread
from incidents.spreading.services.spreading import close_spread
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home import dashboards
from tests.incidents.factories import known, spread
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


def groups(user, day):
    return dashboards.groups(user, day, "spreads")


def waiting(user, on=None):
    found = groups(user, on or timezone.localdate())
    return {group.code: [(row.title, row.countdown.days < 0) for row in group.rows] for group in found}


def test_a_department_sees_what_it_has_not_answered_the_nearest_day_first():
    department, today = DepartmentFactory(), timezone.localdate()
    incident = known()
    for title, days in (("あと", 9), ("さき", 1)):
        spread(incident, title=title, due_on=today + timedelta(days=days))
    answered = spread(incident, title="回答ずみ").answers.get(department=department)
    answer_spread(answered, reply="none", note="", lock=0, actor=SYSTEM, on=today)
    close_spread(spread(incident, title="締切ずみ"), actor=SYSTEM, on=today)
    clerk = person(Role.CLERK, department)
    assert waiting(clerk) == {"spreads": [("さき", False), ("あと", False)]}
    assert waiting(clerk, today + timedelta(days=2)) == {"spreads": [("さき", True), ("あと", False)]}
    assert [waiting(person(role, department)) for role in (Role.AUDITOR, Role.SECRETARIAT)] == [{}] * 2


def test_the_office_sees_its_open_inquiries_with_what_is_late_and_how_many_have_not_answered():
    department, today = DepartmentFactory(), timezone.localdate()
    made = spread(title="照会")
    close_spread(spread(made.incident, title="締切ずみ"), actor=SYSTEM, on=today)
    office = person(Role.OFFICE)
    for asked in made.answers.all():
        person(Role.CLERK, asked.department)
    assert waiting(office) == {"spreads_under_way": [("照会", False)]}
    assert waiting(office, today + timedelta(days=8)) == {"spreads_under_way": [("照会", True)]}
    (group,) = groups(office, today)
    late = groups(office, today + timedelta(days=8))[0].rows[0]
    assert (group.rows[0].is_awaited, late.is_awaited, late.button) == (True, False, "督促")
    assert late.step_url.endswith("/remind/")
    asked = made.answers.count()
    assert group.rows[0].detail == f"未回答 {asked}／{asked}件"
    for row in made.answers.all():
        answer_spread(row, reply="none", note="", lock=0, actor=SYSTEM, on=today)
    (group,) = groups(office, today + timedelta(days=8))
    assert [task.verb for task in group.rows] == ["横展開を締め切る"]
    assert department in {row.department for row in made.answers.all()}
