"""案件の編集: its title, with the lock that keeps two people from overwriting each other."""

import pytest

from nerima_core.history.errors import StaleEdit
from nerima_core.organization.models import Role
from registry.records.proposals.services.drafting import edit_proposal
from tests.organization.factories import person
from tests.records.cast import somebody
from tests.records.factories import draft
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, title="新しい件名"):
    return edit_proposal(proposal, title=title, filing_reason="", lock=proposal.lock, actor=actor)


@pytest.mark.parametrize("who", ["担当", "課長"])
def test_changes_the_title_and_counts_the_save(who):
    proposal = draft()
    edited = call(proposal, somebody(who, proposal.department))
    assert (edited.title, edited.lock) == ("新しい件名", proposal.lock + 1)


def test_a_stale_edit_is_refused_and_shows_what_stands():
    proposal = draft()
    clerk = person(Role.CLERK, proposal.department)
    call(proposal, clerk, title="先の人の件名")
    with refused(StaleEdit) as refusal:
        call(proposal, clerk, title="後の人の件名")
    assert refusal.value.current.title == "先の人の件名"


def test_changes_nothing_when_the_history_cannot_be_written():
    proposal = draft()
    clerk = person(Role.CLERK, proposal.department)
    with trail_breaks():
        call(proposal, clerk)
