"""決定: the council's date and number stand in each record that went by 諮問, and it is in force."""

from datetime import date

import pytest

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.proposals.services.drafting import add_records, edit_record
from registry.records.proposals.services.settling import decide_proposal, report_proposal
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import (
    COUNCIL_DATE,
    FOR_COUNCIL,
    accepted,
    add_sheet,
    carry_on,
    draft,
    the_record,
)
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, number="5"):
    return decide_proposal(proposal, council_date=COUNCIL_DATE, consultation_number=number, actor=actor)


class TestAnAcceptedLinkage:
    _rows, proposal = shared(accepted, scope="class")

    def test_fills_the_first_bracket_and_puts_the_linkage_into_force(self, proposal):
        proposal = call(proposal, person(Role.OFFICE))
        record = the_record(proposal)
        assert (proposal.status, record.status) == ("decided", "decided")
        assert (record.council_date.start, record.council_date.text) == (COUNCIL_DATE, "令和4年2月1日")
        assert (record.consultation_number, record.change_consultation_number) == ("5", "")
        assert (record.valid_from, record.valid_to) == (date(2022, 6, 1), None)

    @pytest.mark.parametrize("number", ["", "　"])
    def test_a_decision_needs_its_number(self, number, proposal):
        office = person(Role.OFFICE)
        with refused(DomainError, "諮問番号を入力してください"):
            call(proposal, office, number=number)

    def test_changes_nothing_when_the_history_cannot_be_written(self, proposal):
        actor = person(Role.OFFICE)
        with trail_breaks(after=2):
            call(proposal, actor)


def test_one_consultation_decides_every_sheet_of_the_file():
    proposal = draft()
    add_records(proposal, kind=LINKAGE, activities=[], actor=SYSTEM)
    add_records(proposal, kind=LINKAGE, activities=[], actor=SYSTEM)
    for position, record in enumerate(proposal.records()):
        edit_record(record, values={"activity_name": f"第{position}の業務"}, lock=record.lock, actor=SYSTEM)
    call(carry_on(proposal, "accepted"), person(Role.OFFICE))
    assert [(r.status, r.consultation_number) for r in proposal.records()] == [("decided", "5")] * 3


def test_a_use_by_the_ground_of_the_council_gets_its_bracket_too():
    proposal = call(accepted(OUT_OF_PURPOSE, **FOR_COUNCIL), person(Role.OFFICE))
    record = the_record(proposal)
    assert (record.council_date.start, record.consultation_number) == (COUNCIL_DATE, "5")
    assert record.valid_from == date(2021, 11, 30)


def test_leaves_records_of_the_other_route_to_the_report():
    proposal = draft()
    add_sheet(proposal, OUT_OF_PURPOSE)
    office = person(Role.OFFICE)
    proposal = call(carry_on(proposal, "accepted"), office)
    linkage, use = proposal.records()
    assert (proposal.status, linkage.status, use.status) == ("accepted", "decided", "accepted")
    assert (use.council_date.is_blank, use.consultation_number) == (True, "")
    assert report_proposal(proposal, on=COUNCIL_DATE, actor=office).status == "decided"


def test_a_file_without_a_consultation_cannot_be_decided():
    proposal, office = accepted(OUT_OF_PURPOSE), person(Role.OFFICE)
    with refused(DomainError, "の記録票がありません"):
        call(proposal, office)
