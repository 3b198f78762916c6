"""Colleagues share what their homes read, and each still gets the home that they would get alone."""

from functools import partial

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, HandOver, Role, User
from nerima_core.organization.services import assign
from nerima_core.web.tasks.queries import dues
from nerima_privacy.bench import rows
from nerima_privacy.bench.timing import statements
from nerima_privacy.home.inbox import inbox_of
from registry.activities.consistency.queries import of_user
from registry.activities.services import create_activity
from registry.records.proposals.services import drafting
from tests.ending import end_transaction
from tests.organization.factories import UserFactory, person
from tests.registry.factories import VALUES
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        prepared = rows.prepare()
        end_transaction()
        yield prepared


def home_of(user):
    """Return the user's own tasks, the awaited ones and the calendar, as a new request reads them."""
    user, today = User.objects.get(pk=user.pk), timezone.localdate()
    own, awaited = ([one.task for row in pile.rows for one in (row, *row.following)] for pile in inbox_of(user, today))
    return own, awaited, dues(user, today)


def home_alone(user):
    ResultCache.forget_all()
    return home_of(user)


def deputy_of(user):
    (charge,) = user.assignments.all()
    return assign(UserFactory(), charge.department, charge.role, stands_in_for=user, actor=SYSTEM).user


def test_a_colleagues_first_home_asks_no_more_than_a_second_visit(ward):
    colleague = person(Role.CLERK, ward.draft.proposal.department)
    end_transaction()
    first = statements(partial(home_alone, ward.clerk))
    assert statements(partial(home_of, colleague)) == statements(partial(home_of, ward.clerk)) < first


def test_the_first_home_of_a_department_runs_no_consistency_rule_again(ward):
    neighbor = User.objects.get(username="shuno-tanto")
    alone = home_alone(ward.clerk), home_alone(neighbor)
    home_alone(ward.office)
    clerk = User.objects.get(pk=ward.clerk.pk)
    assert clerk.assignments_today
    with CaptureQueriesContext(connection) as sent:
        of_user(clerk, timezone.localdate())
    assert [query["sql"] for query in sent if "EXISTS" in query["sql"] and "is_visible" not in query["sql"]] == []
    assert len(sent) <= 6
    assert (home_of(ward.clerk), home_of(neighbor)) == alone


def test_everybody_gets_the_same_home_after_the_others_as_alone(ward):
    department = ward.draft.proposal.department
    elsewhere = Department.objects.get(name="収納課")
    head = User.objects.get(assignments__role=Role.HEAD, assignments__department=department)
    in_two_departments, also_of_the_office, successor = (person(Role.CLERK, department) for _ in range(3))
    assign(in_two_departments, elsewhere, Role.CLERK, actor=SYSTEM)
    assign(also_of_the_office, ward.office.assignments.get().department, Role.OFFICE, actor=SYSTEM)
    HandOver(before=head, after=successor, on=timezone.localdate()).save_as(SYSTEM, action="edit_organization")
    drafting.create_proposal(title="課長の案件", department=department, actor=head)
    create_activity(department=department, values=VALUES, actor=head)
    drafting.create_proposal(title="兼務先の案件", department=elsewhere, actor=in_two_departments)
    holders = [ward.clerk, head, ward.office]
    people = [*holders, *map(deputy_of, holders), in_two_departments, also_of_the_office, successor]
    end_transaction()

    alone = {user: home_alone(user) for user in people}

    assert alone[head] != alone[people[4]]  # the deputy did not write the head's draft
    assert alone[ward.clerk] not in (alone[in_two_departments], alone[also_of_the_office])
    for order in (people, people[::-1]):
        ResultCache.forget_all()
        assert {user: home_of(user) for user in order} == alone
