"""提供課の異議: the providing department does not agree."""

import pytest

from history.errors import ReasonRequired
from organization.models import Role
from records.kinds import OUT_OF_PURPOSE
from records.services.steps import object_to_provision
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import proposal_in, provider_of, submitted, the_record

pytestmark = pytest.mark.django_db


def call(proposal, actor, reason=REASON):
    return object_to_provision(the_record(proposal), reason=reason, actor=actor)


def use_in(status):
    """A file with one 目的外利用 in `status`."""
    return proposal_in(status, OUT_OF_PURPOSE)


def submitted_use():
    return submitted(OUT_OF_PURPOSE)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_keeps_the_answer_of_the_providing_department(role):
    proposal = submitted_use()
    use = call(proposal, person(role, provider_of(proposal)))
    assert (use.confirmation, use.confirmation_note) == ("objected", "記入もれのため")
    assert (use.status, use.proposal.status) == ("submitted", "submitted")
    assert use.history.latest().action == "object_to_provision"


def test_needs_a_reason(nothing_is_written):
    proposal = submitted_use()
    provider = person(Role.HEAD, provider_of(proposal))
    with nothing_is_written(ReasonRequired):
        call(proposal, provider, reason="")


def test_changes_nothing_when_the_history_cannot_be_written(history_breaks):
    proposal = submitted_use()
    actor = person(Role.HEAD, provider_of(proposal))
    with history_breaks(after=1):
        call(proposal, actor)
