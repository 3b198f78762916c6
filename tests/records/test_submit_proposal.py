"""自ら起案した案件の提出: a head sends what they wrote, and the trail says so."""

import pytest

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role
from registry.records.proposals.services.drafting import add_records, create_proposal, edit_record
from registry.records.proposals.services.steps import submit_proposal
from registry.records.sheets.kinds import LINKAGE
from tests.organization.factories import person
from tests.records.factories import LINKAGE_VALUES, SUBMITTED_ON, section, the_record
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor):
    return submit_proposal(proposal, actor=actor, on=SUBMITTED_ON)


def written_by(writer, department, **values):
    """A draft that `writer` wrote, complete unless `values` say otherwise."""
    proposal = create_proposal(title="課長の案件", department=department, actor=writer)
    (record,) = add_records(proposal, kind=LINKAGE, activities=[], actor=writer)
    edit_record(record, values=LINKAGE_VALUES | values, lock=record.lock, actor=writer)
    return proposal


def test_submits_without_a_separate_approval_and_says_so_in_the_trail():
    department = section("収納課")
    head = person(Role.HEAD, department)
    proposal = call(written_by(head, department), head)
    assert (proposal.status, the_record(proposal).status) == ("submitted", "submitted")
    assert proposal.form_date == SUBMITTED_ON
    latest = proposal.history.latest()
    assert (latest.action, latest.history_change_reason) == ("submit_proposal", "自ら起案した案件の提出")
    assert latest.actor_role == "所管課 課長"


def test_what_the_clerk_wrote_must_be_approved_not_submitted():
    department = section("収納課")
    proposal = written_by(person(Role.CLERK, department), department)
    head = person(Role.HEAD, department)
    with refused(DomainError, "自ら起案した案件だけです"):
        call(proposal, head)


def test_what_a_clerk_wrote_into_the_heads_file_needs_an_approval():
    department = section("収納課")
    head = person(Role.HEAD, department)
    proposal = written_by(head, department)
    record = the_record(proposal)
    clerk = person(Role.CLERK, department)
    edit_record(record, values={"purpose": "担当が書いた目的"}, lock=record.lock, actor=clerk)
    with refused(DomainError, "自ら起案した案件だけです"):
        call(proposal, head)


def test_names_what_is_not_filled_in():
    department = section("収納課")
    head = person(Role.HEAD, department)
    proposal = written_by(head, department, purpose="")
    with refused(DomainError, "つぎの項目を入力してください"):
        call(proposal, head)


def test_changes_nothing_when_the_history_cannot_be_written():
    department = section("収納課")
    head = person(Role.HEAD, department)
    proposal = written_by(head, department)
    with trail_breaks(after=2):
        call(proposal, head)
