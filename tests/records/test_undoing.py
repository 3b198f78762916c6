"""An acceptance, a result and a withdrawal are undone; a council's conditions stand until they are met."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.bulk import create_all_as
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import Linkage, Proposal
from registry.records.proposals.services import steps
from registry.records.proposals.services.conditions import fulfil_conditions, undo_fulfilment
from registry.records.proposals.services.drafting import remove_record
from registry.records.proposals.services.errors import SamePairInForce
from registry.records.proposals.services.settling import (
    accept_proposal,
    decide_proposal,
    reject_proposal,
    report_instead,
    report_proposal,
)
from registry.records.proposals.services.undoing import undo_acceptance, undo_decision, undo_withdrawal
from registry.records.register.services.record_ends import end_record
from registry.records.register.services.reversals import undo_migration, undo_record_removal
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.organization.factories import person
from tests.records import factories
from tests.records.cast import REASON
from tests.records.factories import COUNCIL_DATE, accepted, carry_on, change_of, proposal_in, section, the_record, token
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def build():
    department = section("収納課")
    return department, person(Role.CLERK, department), person(Role.OFFICE)


_rows, cast = shared(build)


def send(client, action, proposal, **given):
    return client.post(reverse(action, args=[proposal.pk]), given)


def test_an_acceptance_by_any_route_is_undone_in_its_own_words(cast, client):
    department, clerk, office = cast
    client.force_login(office)
    for status, kind in [("notified", LINKAGE), ("accepted", LINKAGE), ("accepted", OUT_OF_PURPOSE)]:
        with rolled_back((status, kind.code)):
            proposal = proposal_in(status, kind, department=department)
            page = client.get(proposal.get_absolute_url()).text
            assert ("受理の取消し" in page, "結果の取消し" in page) == (True, False)
            if status == "notified":
                assert "審議会の結果" not in client.get(reverse("undo_decision", args=[proposal.pk])).text
            with refused(ReasonRequired):
                undo_acceptance(proposal, reason="", actor=office)
            assert send(client, "undo_acceptance", proposal, reason=REASON).status_code == 303
            assert (the_record(proposal).status, the_record(proposal).valid_from) == ("submitted", None)
            assert "受理が取り消されました" in clerk.notices.get().text
            assert steps.withdraw_proposal(proposal, reason=REASON, actor=office).status == "withdrawn"


def test_an_undone_acceptance_forgets_the_route_that_it_was_given_since(cast):
    proposal = report_instead(accepted(department=cast[0]), actor=SYSTEM)
    with refused(DomainError, "または結果が登録された記録票を含むため"):
        steps.reopen_proposal(proposal, reason=REASON, actor=cast[1])
    undo_acceptance(proposal, reason=REASON, actor=cast[2])
    assert the_record(carry_on(proposal, "accepted")).route == "consultation"


def test_a_result_that_came_from_paper_is_undone(cast):
    for status in ("reported", "decided"):
        record = the_record(proposal_in(status))
        paper = Proposal(title="紙の案件", department=cast[0], status=status, form_date=COUNCIL_DATE, token=token())
        identity = Linkage(token=token())
        for row in (paper, identity):
            create_all_as([row], SYSTEM, action="load_demo")
        record.pk, record.proposal, record.linkage, record._state.adding = None, paper, identity, True
        record.partner_name = f"見本{status}"
        create_all_as([record], SYSTEM, action="load_demo")
        assert undo_decision(paper, reason=REASON, actor=cast[2]).status == "accepted"
        record = the_record(paper)
        assert (record.reported_on, record.consultation_number) == (None, "")
        assert (record.valid_from is not None) == (status == "reported")


def test_nothing_is_undone_under_what_was_built_on_it_or_revived_beside_what_took_its_place(cast):
    department, clerk, office = cast
    first = factories.decided(department=department)
    change = change_of(the_record(first), changed_on="令和5年4月1日")
    with refused(DomainError, "変更の案件"):
        undo_decision(first, reason=REASON, actor=office)
    with rolled_back():
        carry_on(change, "rejected")
        carry_on(change_of(the_record(first), changed_on="令和5年5月1日"), "decided")
        with refused(DomainError, "既に変更されています"):
            undo_decision(change, reason=REASON, actor=office)
    steps.withdraw_proposal(change, reason=REASON, actor=clerk)
    undo_decision(first, reason=REASON, actor=office)
    with refused(DomainError, "効力がない"):
        undo_withdrawal(change, reason=REASON, actor=clerk)


def test_a_withdrawal_is_undone_by_the_side_that_withdrew(cast):
    department, clerk, office = cast
    for status, who, other in [("draft", clerk, office), ("submitted", office, clerk)]:
        proposal = steps.withdraw_proposal(proposal_in(status, department=department), reason=REASON, actor=who)
        with refused(DomainError, "取下げは、.+が取り消します"):
            undo_withdrawal(proposal, reason=REASON, actor=other)
        assert undo_withdrawal(proposal, reason=REASON, actor=who).status == the_record(proposal).status == status
    assert "取下げが取り消されました" in clerk.notices.first().text


def test_an_undone_withdrawal_gives_a_record_its_first_day_back(cast):
    future = {"period_from": "", "period_to": "", "continues_from": "令和60年4月1日"}
    draft = factories.draft(OUT_OF_PURPOSE, **factories.UNDER_THE_ACT["out-of-purpose"] | future)
    proposal = steps.withdraw_proposal(factories.accepted_under_the_act(draft), reason=REASON, actor=cast[2])
    assert the_record(undo_withdrawal(proposal, reason=REASON, actor=cast[2])).valid_from == date(2078, 4, 1)


@pytest.mark.parametrize("kind", [LINKAGE, OUT_OF_PURPOSE], ids=["decision", "report"])
def test_conditions_stand_on_the_record_and_in_the_notice_until_they_are_met(kind, cast, client):
    department, clerk, office = cast
    proposal, given = accepted(kind, department=department), {"conditions": "年1回点検すること", "actor": office}
    if kind is LINKAGE:
        decide_proposal(proposal, council_date=COUNCIL_DATE, consultation_number="5", **given)
    else:
        report_proposal(proposal, on=COUNCIL_DATE, **given)
    client.force_login(clerk)
    unmet, record = Proposal.objects.with_unmet_conditions(), the_record(proposal)
    for words in (
        clerk.notices.get().text,
        client.get(record.get_absolute_url()).text,
        client.get(the_record(change := change_of(record)).get_absolute_url()).text,
    ):
        assert "年1回点検すること" in words
    assert list(unmet.all()) == [proposal]
    with refused(ValidationError):
        fulfil_conditions(proposal, met_on=date(2099, 1, 1), report="点検した", actor=clerk)
    assert (
        send(client, "fulfil_conditions", proposal, met_on=timezone.localdate(), report="点検した").status_code == 303
    )
    assert (unmet.exists(), "対応が報告されました" in office.notices.get().text) == (False, True)
    assert "点検した" in client.get(record.get_absolute_url()).text
    undo_fulfilment(proposal, reason=REASON, actor=clerk)
    assert (unmet.exists(), office.notices.count()) == (True, 2)
    assert not any(REASON in notice.mail_text for notice in office.notices.all())
    steps.withdraw_proposal(change, reason=REASON, actor=clerk)
    undo_decision(proposal, reason=REASON, actor=office)
    assert not unmet.exists()


def test_a_rejection_beside_a_notified_sheet_is_undone(cast, internal_meeting):
    proposal = factories.draft(department=cast[0])
    asked = factories.add_sheet(proposal, OUTSOURCING)
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    accept_proposal(proposal, routes={asked: Route.CONSULTATION}, actor=SYSTEM)
    assert carry_on(proposal, "rejected").status == "notified"
    undone = undo_decision(proposal, reason=REASON, actor=cast[2])
    assert [one.status for one in (undone, *undone.records())] == ["accepted", "notified", "accepted"]


def coming(department):
    """Accepted to be reported, and in force from a day to come."""
    return factories.accepted_under_the_act(
        factories.draft(
            department=department,
            linked_on="令和60年4月1日",
        )
    )


def test_a_proposal_is_not_withdrawn_from_under_a_change_of_its_record(cast):
    department, clerk, office = cast
    first = coming(department)
    change = the_record(change_of(the_record(first), changed_on="令和61年4月1日"))
    with refused(DomainError, "変更または終了の案件があります"):
        steps.withdraw_proposal(first, reason=REASON, actor=office)
    remove_record(change, actor=clerk)
    steps.withdraw_proposal(first, reason=REASON, actor=office)
    with refused(DomainError, "効力がない"):
        undo_record_removal(change, reason=REASON, actor=clerk)


def test_an_end_is_not_withdrawn_once_another_record_has_taken_the_place(cast):
    record = the_record(proposal_in("notified", department=cast[0]))
    end = end_record(record, title="終了", ends_on=date(2077, 3, 31), reason=REASON, actor=SYSTEM)
    factories.accepted_under_the_act(end)
    coming(cast[0])
    with refused(SamePairInForce):
        steps.withdraw_proposal(end, reason=REASON, actor=cast[2])


def test_an_undone_migration_does_not_come_back_as_a_draft(cast):
    proposal = factories.migrated(department=cast[0])
    undo_migration(the_record(proposal), reason=REASON, actor=cast[2])
    with refused(DomainError, "移行"):
        undo_withdrawal(proposal, reason=REASON, actor=cast[1])


def test_a_record_that_was_migrated_beside_another_does_not_keep_its_end_from_being_undone(cast):
    record = the_record(proposal_in("notified", department=cast[0]))
    end = end_record(record, title="終了", ends_on=date(2024, 3, 31), reason=REASON, actor=SYSTEM)
    factories.migrated(
        department=cast[0], business=ActivityReference(None, record.activity_name), partner_name=record.partner_name
    )
    undo_acceptance(factories.accepted_under_the_act(end), reason=REASON, actor=SYSTEM)
    assert the_record(record.proposal).valid_to is None


def test_conditions_that_were_met_are_so_again_when_the_later_ones_are_undone(cast):
    proposal = factories.draft(department=cast[0])
    factories.add_sheet(proposal, OUT_OF_PURPOSE)
    report_proposal(carry_on(proposal, "accepted"), on=COUNCIL_DATE, conditions="周知すること", actor=SYSTEM)
    fulfil_conditions(proposal, met_on=COUNCIL_DATE, report="周知済み", actor=cast[1])
    decide_proposal(proposal, council_date=COUNCIL_DATE, consultation_number="5", conditions="条件", actor=SYSTEM)
    undone = undo_decision(proposal, route=Route.CONSULTATION, reason=REASON, actor=cast[2])
    assert (undone.conditions_met_on, undone.conditions_report) == (COUNCIL_DATE, "周知済み")


def test_the_provider_hears_of_a_rejection(client):
    proposal, office = accepted(OUT_OF_PURPOSE, **factories.FOR_COUNCIL), person(Role.OFFICE)
    provider = person(Role.CLERK, the_record(proposal).providing_department)
    reject_proposal(proposal, council_date=timezone.localdate(), consultation_number="1", reason=REASON, actor=office)
    notice = Notice.objects.get(user=provider, text__contains="不承認")
    client.force_login(provider)
    assert client.get(notice.url).status_code == 200
    undo_decision(proposal, reason=REASON, actor=office)
    assert "取り消されました" in Notice.objects.filter(user=provider).latest("pk").text


def test_conditions_are_not_owed_once_every_sheet_is_called_off(client):
    given = {"council_date": COUNCIL_DATE, "consultation_number": "1", "conditions": "暗号化すること"}
    proposal = decide_proposal(accepted(), **given, actor=SYSTEM)
    client.force_login(person(Role.OFFICE))
    assert "（未対応）" in client.get(proposal.get_absolute_url()).text
    the_record(proposal).store_as(SYSTEM, action="accept_plan_change", is_called_off=True, valid_from=None)
    assert "（取りやめのため対応不要）" in client.get(proposal.get_absolute_url()).text
