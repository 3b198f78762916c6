"""報告: the council was told; no 諮問, and the line 審議会事項 stays empty."""

from datetime import date

import pytest

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role
from registry.records.proposals.services.settling import report_proposal
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import COUNCIL_DATE, accepted, the_record
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor):
    return report_proposal(proposal, on=COUNCIL_DATE, actor=actor)


def accepted_use():
    return accepted(OUT_OF_PURPOSE)


class TestAnAcceptedUse:
    _rows, proposal = shared(accepted_use, scope="class")

    def test_keeps_the_day_and_leaves_the_bracket_empty(self, proposal):
        proposal = call(proposal, person(Role.OFFICE))
        record = the_record(proposal)
        assert (proposal.status, record.status) == ("reported", "reported")
        assert record.reported_on == COUNCIL_DATE
        assert (record.council_date.is_blank, record.consultation_number) == (True, "")
        assert record.valid_from == date(2021, 11, 30)  # since its 適用日, before the report

    def test_changes_nothing_when_the_history_cannot_be_written(self, proposal):
        actor = person(Role.OFFICE)
        with trail_breaks(after=2):
            call(proposal, actor)


def test_a_file_that_needs_a_consultation_cannot_be_reported_away():
    proposal, office = accepted(), person(Role.OFFICE)
    with refused(DomainError, "の記録票がありません"):
        call(proposal, office)
