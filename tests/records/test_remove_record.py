"""記録票の取りやめ: the sheet leaves the draft; its row and its trail stay."""

import pytest

from nerima_core.organization import rules
from nerima_core.organization.models import Role
from registry.records.models import OutOfPurposeUseVersion, Proposal
from registry.records.proposals.services.drafting import remove_record
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Status
from tests.organization.factories import person
from tests.records.cast import somebody
from tests.records.factories import add_sheet, carry_on, draft
from tests.wards import shared
from tests.writes import trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor):
    return remove_record(proposal.records()[0], actor=actor)


_rows, proposal = shared(draft)


@pytest.mark.parametrize("who", ["担当", "課長"])
def test_leaves_the_file_without_being_deleted(who, proposal):
    kept = add_sheet(proposal, LINKAGE)
    removed = call(proposal, somebody(who, proposal.department))
    assert proposal.records() == [kept]
    assert removed.history.latest().action == "remove_record"
    assert carry_on(proposal, Status.DECIDED).status == "decided"
    removed.refresh_from_db()
    assert (removed.status, removed.valid_from) == ("withdrawn", None)


def test_a_department_named_on_a_removed_sheet_never_sees_it_nor_the_file(proposal):
    use = add_sheet(proposal, OUT_OF_PURPOSE)
    clerk = person(Role.CLERK, proposal.department)
    named = person(Role.CLERK, use.providing_department)
    remove_record(use, actor=clerk)
    assert not rules.permitted(OutOfPurposeUseVersion.objects.all(), named, "view_outofpurposeuseversion").exists()
    carry_on(proposal, Status.ACCEPTED)
    assert not rules.permitted(OutOfPurposeUseVersion.objects.all(), named, "view_outofpurposeuseversion").exists()
    assert not rules.permitted(Proposal.objects.all(), named, "view_proposal").exists()


def test_changes_nothing_when_the_history_cannot_be_written(proposal):
    actor = person(Role.CLERK, proposal.department)
    with trail_breaks():
        call(proposal, actor)
