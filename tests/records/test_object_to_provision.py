"""提供課の異議: the providing department does not agree."""

import pytest

from nerima_core.history.errors import ReasonRequired
from nerima_core.organization.models import Role
from registry.records.proposals.services.steps import object_to_provision
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import provider_of, submitted, the_record
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, reason=REASON):
    return object_to_provision(the_record(proposal), reason=reason, actor=actor)


def submitted_use():
    return submitted(OUT_OF_PURPOSE)


_rows, proposal = shared(submitted_use)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_keeps_the_answer_of_the_providing_department(role, proposal):
    use = call(proposal, person(role, provider_of(proposal)))
    assert (use.confirmation, use.confirmation_note) == ("objected", "記入もれのため")
    assert (use.status, use.proposal.status) == ("submitted", "submitted")
    assert use.history.latest().action == "object_to_provision"


def test_needs_a_reason(proposal):
    provider = person(Role.HEAD, provider_of(proposal))
    with refused(ReasonRequired):
        call(proposal, provider, reason="")


def test_changes_nothing_when_the_history_cannot_be_written(proposal):
    actor = person(Role.HEAD, provider_of(proposal))
    with trail_breaks(after=1):
        call(proposal, actor)
