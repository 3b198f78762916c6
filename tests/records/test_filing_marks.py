"""事後届出 and 自己承認: computed from dates and the trail, and shown to the head, the office and the auditor."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Role
from oversight.audits.trail import indexing
from registry.records.models import Proposal
from registry.records.proposals.late_filings import late_filing, was_filed_late
from registry.records.proposals.self_approvals import self_approver_of
from registry.records.proposals.services import late_reasons, steps
from registry.records.register.services import amending, record_ends
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.cast import REASON
from tests.records.factories import the_record
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
MARK, OWN = "<strong>事後届出</strong>", "<strong>自己承認</strong>"


def is_late(proposal):
    """Of a submitted proposal; the lists' SQL must say the same."""
    proposal = Proposal.objects.annotate(is_late=was_filed_late()).get(pk=proposal.pk)
    assert (late_filing(proposal, proposal.records()) is not None) == proposal.is_late
    return proposal.is_late


def take(client, action, proposal, **typed):
    answer = client.post(reverse(action, args=[proposal.pk]), typed)
    assert answer.status_code == 303
    proposal.refresh_from_db()


@pytest.mark.both_engines
def test_a_record_is_late_when_it_certainly_began_before_the_day_of_submission():
    assert date(2022, 1, 24) == made.SUBMITTED_ON
    for kind, values, expected in [
        (LINKAGE, {"linked_on": "令和4年1月23日"}, True),
        (LINKAGE, {"linked_on": "令和4年1月24日"}, False),
        (OUTSOURCING, {"continues_from": "令和3年12月"}, True),
        (OUTSOURCING, {"continues_from": "令和4年1月"}, False),
        (OUTSOURCING, {"continues_from": "令和3年12月1日以降継続"}, True),
        (OUT_OF_PURPOSE, {"applied_on": "令和4年2月1日"}, False),
        (OUT_OF_PURPOSE, made.FOR_COUNCIL | {"applied_on": "令和4年2月1日"}, True),
    ]:
        assert is_late(made.submitted(kind, **values)) == expected, values
    assert not is_late(made.migrated(registered_on=date(2022, 1, 24)))
    assert not is_late(made.withdrawn(linked_on="令和3年4月1日"))


def test_a_change_counts_from_its_own_day_and_an_end_never_does():
    record = the_record(made.migrated(**{name: made.LINKAGE_VALUES[name] for name in LINKAGE.required[-3:]}))
    for day, expected in (("令和4年4月1日", False), ("令和3年10月1日", True)):
        change = made.carry_on(made.change_of(record, changed_on=day), "accepted")
        assert is_late(change) == expected
        steps.withdraw_proposal(change, reason=REASON, actor=person(Role.OFFICE))
    given = {"title": "終了", "ends_on": date(2021, 9, 30), "reason": REASON}
    assert not is_late(made.carry_on(record_ends.end_record(record, actor=SYSTEM, **given), "accepted"))
    renewal = made.change_of(the_record(made.migrated(OUTSOURCING)), purpose="契約の更新")
    assert late_filing(renewal, renewal.records()) is None


def test_the_mark_follows_a_correction_and_its_reason_is_given_afterwards(client):
    proposal, office = made.decided(), person(Role.OFFICE)
    with refused(DomainError, "提出日より前に開始した記録票がありません"):
        late_reasons.explain_late_filing(proposal, late_reason=REASON, actor=office)
    record, start = the_record(proposal), {"linked_on": "令和3年6月"}
    amending.correct_record(record, values=start, reason=REASON, evidence="会議録", lock=record.lock, actor=office)
    client.force_login(person(Role.CLERK, proposal.department))
    step, page = reverse("explain_late_filing", args=[proposal.pk]), client.get(proposal.get_absolute_url()).text
    assert (step in page, "理由：未記入" in page) == (True, True)
    assert f"理由：{REASON}" in client.get(client.post(step, {"late_reason": REASON})["Location"]).text


def test_head_office_and_auditor_see_a_late_filing_with_its_reason(client):
    proposal, in_time = made.draft(OUTSOURCING), made.draft(OUTSOURCING, continues_from="2099-04-01")

    def shown(name, *arguments):
        return client.get(reverse(name, args=arguments)).text

    client.force_login(person(Role.CLERK, in_time.department))
    assert 'name="late_reason"' not in shown("request_approval", in_time.pk)
    client.force_login(person(Role.CLERK, proposal.department))
    assert 'name="late_reason"' in shown("request_approval", proposal.pk)
    take(client, "request_approval", proposal, late_reason="災害対応で先に開始したため")
    client.force_login(person(Role.HEAD, proposal.department))
    assert MARK in shown("approve_proposal", proposal.pk)
    take(client, "approve_proposal", proposal)
    client.force_login(person(Role.OFFICE))
    for name in ("proposal_checks", "accept_proposal", "view_proposal"):
        assert "より前に開始しています。" in shown(name, proposal.pk)
        assert "理由：災害対応で先に開始したため" in shown(name, proposal.pk)
        assert OWN not in shown(name, proposal.pk)
    made.carry_on(proposal, "accepted")
    made.migrated(OUTSOURCING)
    assert [shown(name).count("事後届出") for name in ("proposal_list", "outsourcing_list")] == [1, 1]
    assert MARK in shown(OUTSOURCING.view_page, the_record(proposal).pk)
    client.force_login(person(Role.AUDITOR))
    assert "災害対応で先に開始したため" in shown("unusual_changes")
    assert not client.get(reverse("unusual_changes"), {"until": "2024-06-30"}).context["late"]


@pytest.mark.both_engines
def test_an_approval_by_who_asked_for_it_is_marked_until_another_person_approves(client):
    proposal, office = made.draft(), person(Role.OFFICE)
    clerk = person(Role.CLERK, proposal.department, name="見本 代理")
    Assignment(user=clerk, department=proposal.department, role=Role.HEAD).save_as(SYSTEM, action="load_demo")
    client.force_login(clerk)
    take(client, "request_approval", proposal)
    assert OWN in client.get(reverse("approve_proposal", args=[proposal.pk])).text
    take(client, "approve_proposal", proposal)
    client.force_login(office)
    for name in ("accept_proposal", "view_proposal"):
        assert "承認を依頼した本人（見本 代理）" in client.get(reverse(name, args=[proposal.pk])).text
    assert self_approver_of(steps.return_proposal(proposal, reason=REASON, actor=office)) == ""
    client.force_login(clerk)
    proposal.refresh_from_db()
    take(client, "request_approval", proposal)
    assert (
        self_approver_of(
            steps.approve_proposal(proposal, actor=person(Role.HEAD, proposal.department), on=timezone.localdate())
        )
        == ""
    )
    assert self_approver_of(made.submitted()) == ""
    client.force_login(person(Role.AUDITOR))
    end_transaction()
    indexing.complete()
    listed = client.get(reverse("unusual_changes")).context["unchecked"]["自己承認"]
    assert [(row.record, row.actor_name) for row in listed] == [(proposal.pk, "見本 代理")]
