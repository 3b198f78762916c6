"""差戻し: the office gives the file back to the department."""

import pytest

from nerima_core.history.errors import ReasonRequired
from nerima_core.organization.models import Role
from registry.records.proposals.services.steps import return_proposal
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import carry_on, submitted, the_record
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, reason=REASON):
    return return_proposal(proposal, reason=reason, actor=actor)


_rows, proposal = shared(submitted)


def test_makes_it_a_draft_again_and_keeps_the_reason(proposal):
    proposal = call(proposal, person(Role.OFFICE))
    assert (proposal.status, the_record(proposal).status) == ("draft", "draft")
    assert proposal.return_reason == REASON
    assert the_record(proposal).history.latest().history_change_reason == REASON


def test_goes_the_whole_way_again_to_the_acceptance(proposal):
    proposal = carry_on(call(proposal, person(Role.OFFICE)), "accepted")
    assert [row.status for row in proposal.history.order_by("history_id")] == [
        "draft", "awaiting_head", "submitted", "draft", "awaiting_head", "submitted", "accepted",
    ]  # fmt: skip
    assert proposal.return_reason == ""


def test_needs_a_reason(proposal):
    office = person(Role.OFFICE)
    with refused(ReasonRequired):
        call(proposal, office, reason="")


def test_changes_nothing_when_the_history_cannot_be_written(proposal):
    actor = person(Role.OFFICE)
    with trail_breaks(after=2):
        call(proposal, actor)
