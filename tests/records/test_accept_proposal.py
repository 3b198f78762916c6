"""受理: the office takes the file; a record of the route 報告 is in force from its 適用日."""

from datetime import date

import pytest

from nerima_core.history.changes import entries
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import OutOfPurposeUseVersion
from registry.records.proposals.services.settling import accept_proposal
from registry.records.proposals.services.steps import approve_proposal, confirm_provision, object_to_provision
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from registry.records.states import Route
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import FOR_COUNCIL, awaiting_head, provider_of, submitted, the_record
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def call(proposal, actor, routes=None):
    return accept_proposal(proposal, actor=actor, routes=routes)


def confirmed(**values):
    """A submitted 目的外利用 with the provider's word."""
    proposal = submitted(OUT_OF_PURPOSE, **values)
    confirm_provision(the_record(proposal), actor=person(Role.CLERK, provider_of(proposal)))
    return proposal


class TestASubmittedLinkage:
    _rows, proposal = shared(submitted, scope="class")

    def test_a_linkage_waits_for_the_council_and_is_not_in_force(self, proposal):
        proposal = call(proposal, person(Role.OFFICE))
        record = the_record(proposal)
        assert (proposal.status, record.status, record.route) == ("accepted", "accepted", "consultation")
        assert record.valid_from is None

    def test_under_the_ordinance_a_linkage_cannot_do_without_the_council(self, proposal):
        office = person(Role.OFFICE)
        with refused(DomainError, "手続区分を「.+」にはできません"):
            call(proposal, office, routes={the_record(proposal): Route.REPORT})

    def test_changes_nothing_when_the_history_cannot_be_written(self, proposal):
        actor = person(Role.OFFICE)
        with trail_breaks(after=2):
            call(proposal, actor)


def test_a_use_under_the_criteria_is_in_force_from_its_day_to_the_end_of_its_period():
    proposal = call(confirmed(), person(Role.OFFICE))
    record = the_record(proposal)
    assert (record.status, record.route) == ("accepted", "report")
    assert (record.valid_from, record.valid_to) == (date(2021, 11, 30), date(2022, 4, 1))
    assert record in OutOfPurposeUseVersion.objects.as_of(date(2022, 3, 31))
    assert record not in OutOfPurposeUseVersion.objects.as_of(date(2022, 4, 1))


def test_a_use_that_goes_on_has_no_end():
    proposal = confirmed(period_from="", period_to="", continues_from="令和3年 4月 1日", applied_on="令和3年4月1日")
    call(proposal, person(Role.OFFICE))
    record = the_record(proposal)
    assert (record.valid_from, record.valid_to) == (date(2021, 4, 1), None)


def test_under_the_act_the_office_may_send_a_linkage_by_the_route_of_the_report():
    proposal = approve_proposal(awaiting_head(), actor=SYSTEM, on=date(2023, 4, 1))
    call(proposal, person(Role.OFFICE), routes={the_record(proposal): Route.REPORT})
    record = the_record(proposal)
    assert (record.route, record.valid_from) == ("report", date(2022, 6, 1))


@pytest.mark.parametrize(("values", "route"), [({}, Route.CONSULTATION), (FOR_COUNCIL, Route.REPORT)])
def test_a_route_that_contradicts_the_grounds_is_refused(values, route):
    proposal, office = confirmed(**values), person(Role.OFFICE)
    with refused(DomainError, "手続区分を「.+」にはできません"):
        call(proposal, office, routes={the_record(proposal): route})


class TestAUseThatItsProviderHasNotConfirmed:
    _rows, proposal = shared(lambda: submitted(OUT_OF_PURPOSE), scope="class")

    def test_waits_for_the_providing_department(self, proposal):
        office = person(Role.OFFICE)
        with refused(DomainError, "提供する課の確認が済んでいません") as refusal:
            call(proposal, office)
        assert "教育振興部　区立中学校" in str(refusal.value)

    def test_an_objection_is_no_confirmation(self, proposal):
        office = person(Role.OFFICE)
        object_to_provision(the_record(proposal), reason=REASON, actor=person(Role.HEAD, provider_of(proposal)))
        with refused(DomainError, "提供する課の確認が済んでいません"):
            call(proposal, office)


def test_the_history_credits_the_route_to_the_office_and_not_to_the_head_whose_approval_proposed_it():
    proposal = approve_proposal(awaiting_head(), actor=SYSTEM, on=date(2023, 4, 3))
    record = the_record(call(proposal, person(Role.OFFICE)))
    routes = [(one.action, it.after) for one in entries([record]) for it in one.changes if it.label == "手続区分"]
    assert routes == [("accept_proposal", "届出")]
