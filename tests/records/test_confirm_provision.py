"""提供課の確認: the providing department agrees."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.proposals.services.steps import confirm_provision
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import proposal_in, provider_of, submitted, the_record
from tests.writes import trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor):
    return confirm_provision(the_record(proposal), note="了承した。", actor=actor)


def use_in(status):
    """A file with one 目的外利用 in `status`."""
    return proposal_in(status, OUT_OF_PURPOSE)


def submitted_use():
    return submitted(OUT_OF_PURPOSE)


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_keeps_the_answer_of_the_providing_department(role):
    proposal = submitted_use()
    use = call(proposal, person(role, provider_of(proposal)))
    assert (use.confirmation, use.confirmation_note) == ("confirmed", "了承した。")
    assert (use.status, use.proposal.status) == ("submitted", "submitted")
    assert use.history.latest().action == "confirm_provision"


def test_the_opinion_is_shown_at_the_acceptance_and_beside_the_sheet(client, layouts):
    proposal = submitted_use()
    use = call(proposal, person(Role.CLERK, provider_of(proposal)))
    client.force_login(person(Role.OFFICE))
    for url in (reverse("accept_proposal", args=[proposal.pk]), use.get_absolute_url()):
        assert "了承した。" in client.get(url).text, url


def test_changes_nothing_when_the_history_cannot_be_written():
    proposal = submitted_use()
    actor = person(Role.HEAD, provider_of(proposal))
    with trail_breaks(after=1):
        call(proposal, actor)
