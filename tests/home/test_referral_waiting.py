"""はじめの画面: what a department was asked about requests, the nearest due day first, named by numbers."""

from datetime import timedelta

import pytest

from disclosures.decisions.services.deciding import withdraw_request
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.home.inbox import inbox_of
from nerima_privacy.home.worklist.week import sections
from tests.disclosures.factories import SUBJECT, received
from tests.disclosures.steps import ON, answered, asked, decided
from tests.home import dashboards
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db
HEADING = "届いた照会・回答"


def groups(user, day):
    return dashboards.groups(user, day, "referrals")


def test_a_department_sees_what_it_has_not_answered_and_nobody_else_does():
    department, late, soon, done, withdrawn = DepartmentFactory(), received(), received(), received(), received()
    asked(late, department, due_on=ON + timedelta(days=9))
    asked(soon, department, due_on=ON + timedelta(days=1))
    (referral,) = asked(done, department)
    answered(referral)
    asked(withdrawn, department)
    withdraw_request(withdrawn, withdrawn_on=ON, on=ON, actor=SYSTEM)
    (group,) = groups(person(Role.CLERK, department), ON + timedelta(days=2))
    assert [row.title for row in group.rows] == [str(soon), str(late)]
    assert [row.countdown.days < 0 for row in group.rows] == [True, False]
    assert SUBJECT not in str(group.rows)
    for role in (Role.CLERK, Role.OFFICE, Role.AUDITOR):
        assert groups(person(role), ON) == []


def test_a_referral_is_the_departments_row_and_its_answer_the_offices_until_it_decides():
    department, case = DepartmentFactory(name="収納課"), received(ON)
    people = person(Role.CLERK, department), person(Role.OFFICE)

    def rows():
        """The clerk's and the office's."""
        homes = [sections(inbox_of(user, ON).own.current.rows, ON) for user in people]
        return [[row.task.detail for heading, rows in home for row in rows if heading == HEADING] for home in homes]

    (referral,) = asked(case, department, due_on=ON + timedelta(days=14))
    assert rows() == [["収納課への照会"], []]
    answered(referral)
    (clerks, (offices,)) = rows()
    assert (clerks, offices.split()[0]) == ([], "収納課が回答")
    decided(case)
    assert rows() == [[], []]
