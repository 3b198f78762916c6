"""課内での差戻し: the head gives the file back to the clerk."""

import pytest

from nerima_core.history.errors import ReasonRequired
from nerima_core.organization.models import Role
from registry.records.proposals.services.steps import send_back_proposal
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import awaiting_head, the_record
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, reason=REASON):
    return send_back_proposal(proposal, reason=reason, actor=actor)


def test_makes_it_a_draft_again_and_keeps_the_reason():
    proposal = awaiting_head()
    proposal = call(proposal, person(Role.HEAD, proposal.department))
    assert (proposal.status, the_record(proposal).status) == ("draft", "draft")
    assert proposal.return_reason == REASON
    assert proposal.history.latest().history_change_reason == REASON


def test_needs_a_reason():
    proposal = awaiting_head()
    head = person(Role.HEAD, proposal.department)
    with refused(ReasonRequired):
        call(proposal, head, reason=" ")


def test_changes_nothing_when_the_history_cannot_be_written():
    proposal = awaiting_head()
    actor = person(Role.HEAD, proposal.department)
    with trail_breaks(after=2):
        call(proposal, actor)
