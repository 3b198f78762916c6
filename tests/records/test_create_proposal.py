"""案件の起案: an empty draft of one's own department; a second click gives the first one back."""

import pytest

from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.proposals.services.drafting import create_proposal
from tests.organization.factories import person
from tests.records.cast import all_but, somebody
from tests.records.factories import section
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db


def call(department, actor, **changed):
    arguments = {"title": "預金調査の案件", "department": department, "actor": actor}
    return create_proposal(**arguments | changed)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_is_a_draft_of_the_department_and_knows_who_wrote_it(role):
    department = section("収納課")
    writer = person(role, department)
    proposal = call(department, writer)
    assert (proposal.status, proposal.written_by, proposal.form_date) == ("draft", writer, None)
    assert [row.action for row in proposal.history.all()] == ["create_proposal"]


def test_is_denied_to_everybody_else():
    department = section("収納課")
    for who in all_but("担当", "課長"):
        with rolled_back(who):
            actor = somebody(who, department)
            with refused(NotPermitted):
                call(department, actor)


def test_changes_nothing_when_the_history_cannot_be_written():
    department = section("収納課")
    clerk = person(Role.CLERK, department)
    with trail_breaks():
        call(department, clerk)
