"""課長承認: the head lets the file go to the office."""

import pytest

from nerima_core.organization.models import Role
from registry.records.models import Confirmation
from registry.records.proposals.services.steps import (
    approve_proposal,
    confirm_provision,
    request_approval,
    return_proposal,
)
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import SUBMITTED_ON, awaiting_head, provider_of, submitted, the_record
from tests.writes import trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor):
    return approve_proposal(proposal, actor=actor, on=SUBMITTED_ON)


def test_submits_the_file_and_its_sheets_on_that_day():
    proposal = awaiting_head()
    proposal = call(proposal, person(Role.HEAD, proposal.department))
    assert (proposal.status, the_record(proposal).status) == ("submitted", "submitted")
    assert proposal.form_date == SUBMITTED_ON


def test_asks_the_provider_again_when_the_file_was_returned():
    proposal = submitted(OUT_OF_PURPOSE)
    confirm_provision(the_record(proposal), actor=person(Role.HEAD, provider_of(proposal)), note="了承した。")
    return_proposal(proposal, reason=REASON, actor=person(Role.OFFICE))
    request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    call(proposal, person(Role.HEAD, proposal.department))
    use = the_record(proposal)
    assert (use.confirmation, use.confirmation_note) == (Confirmation.PENDING, "")


def test_changes_nothing_when_the_history_cannot_be_written():
    proposal = awaiting_head()
    actor = person(Role.HEAD, proposal.department)
    with trail_breaks(after=2):
        call(proposal, actor)
