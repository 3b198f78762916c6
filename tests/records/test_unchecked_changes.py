"""通常と異なる操作: what no second person saw, and what changed a register outside its procedure."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.convening import convene_meeting
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import AccessChange, Role
from nerima_core.organization.paper_approvals import SKIPPED, PaperApproval
from oversight.audits.trail import backlog, indexing, unreviewed_changes
from registry.activities.services import abolish_activity, register_activity, request_activity_abolition
from registry.filing.procedure import transitions
from registry.records.importing.services.completion import complete_record
from registry.records.proposals.services import settling, steps
from tests.councils.factories import TermFactory, meeting_of
from tests.dispatches.desk import choose
from tests.ending import end_transaction
from tests.organization.factories import AssignmentFactory, person
from tests.organization.one_officer import choose_one_officer
from tests.organization.test_access_changes import add_role
from tests.records import factories as made
from tests.records.test_submit_proposal import written_by
from tests.registry.factories import activity_draft, registered_activity

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines, pytest.mark.usefixtures("module_layouts")]


def listed():
    """(kind, model, key) of every line of both lists."""
    end_transaction()
    indexing.complete()
    days = [timezone.localdate()] * 2
    kinds = unreviewed_changes.without_second_person(*days) | unreviewed_changes.without_procedure(*days)
    return [(kind, row.register.partition(".")[2], row.record) for kind, rows in kinds.items() for row in rows]


def step_notes(client, proposal):
    return {step.title: step.note for step in client.get(proposal.get_absolute_url()).context["steps"] if step.done}


def test_a_proposal_that_took_the_usual_way_is_not_listed(client):
    proposal = made.draft()
    steps.request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    steps.approve_proposal(proposal, actor=person(Role.HEAD, proposal.department), on=timezone.localdate())
    settling.accept_proposal(proposal, actor=(officer := person(Role.OFFICE)))
    client.force_login(officer)
    assert (listed(), step_notes(client, proposal)["課長の承認"].endswith("提出")) == ([], True)


def test_a_head_s_own_filing_is_listed_and_does_not_read_as_approved(client):
    head = person(Role.HEAD, department := made.section("住民課"), name="住民課長")
    proposal = steps.submit_proposal(written_by(head, department), actor=head, on=timezone.localdate())
    client.force_login(head)
    done = step_notes(client, proposal)
    assert ("課長の承認" in done, "承認依頼" in done) == (False, False)
    assert "住民課長が自ら起案して提出（別の職員の承認なし）" in done["提出"]
    assert listed() == [("自ら起案して提出", "proposal", proposal.pk)]
    client.force_login(person(Role.AUDITOR))
    assert proposal.title in client.get(reverse("unusual_changes")).text


def test_the_only_officer_s_paper_approval_is_listed_once_for_each_subject(client):
    choose_one_officer()
    officer = person(Role.OFFICE, department := made.section("総務課"))
    approval = PaperApproval(timezone.localdate(), "総務課長")
    proposal = steps.submit_proposal(
        written_by(officer, department), actor=officer, on_paper=approval, on=timezone.localdate()
    )
    version = transitions.submit(activity_draft(department), actor=officer)
    register_activity(version, on=timezone.localdate(), actor=officer, on_paper=approval)
    assert listed() == [("紙の決裁", "activityversion", version.pk), ("紙の決裁", "proposal", proposal.pk)]
    client.force_login(officer)
    assert SKIPPED in step_notes(client, proposal)["提出"]


def test_paper_approvals_beyond_the_limit_are_not_listed_as_self_approvals(monkeypatch):
    monkeypatch.setattr(unreviewed_changes, "SHOWN", 1)
    choose_one_officer()
    officer, today = person(Role.OFFICE, department := made.section("総務課")), timezone.localdate()
    for _ in range(3):
        version = transitions.submit(activity_draft(department), actor=officer)
        register_activity(version, on=today, actor=officer, on_paper=PaperApproval(today, "総務課長"))
    assert [kind for kind, _, _ in listed()] == ["紙の決裁"] * 2


def test_a_registration_is_listed_only_where_its_submitter_registers_it():
    officer, department = person(Role.OFFICE), made.section("住民課")
    AssignmentFactory(user=officer, department=department, role=Role.CLERK)
    own = transitions.submit(activity_draft(department), actor=officer)
    other = transitions.submit(activity_draft(department), actor=person(Role.CLERK, department))
    for version in (own, other):
        register_activity(version, on=timezone.localdate(), actor=officer)
    assert listed() == [("自己承認", "activityversion", own.pk)]


def test_what_changes_a_register_in_force_without_a_procedure_is_listed():
    officer, record, version = person(Role.OFFICE), made.the_record(made.migrated()), registered_activity()
    record.purpose = "取込みによる目的"
    record.save_as(SYSTEM, action="import_register", reason="一覧.csv")
    complete_record(record, values={"linkage_form": "専用線"}, lock=record.lock, actor=officer)
    abolish_activity(version, on=timezone.localdate(), reason="事業の終了", actor=officer)
    assert listed() == [
        ("取込みによる上書き", "linkageversion", record.pk),
        ("直接の登録・変更", "activityversion", version.pk),
        ("直接の登録・変更", "linkageversion", record.pk),
    ]


def test_a_filing_is_listed_where_its_head_approves_their_own_and_a_requested_abolition_is_not():
    choose_one_officer(has_one_officer=False, head_approves_filings=True)
    today, version = timezone.localdate(), registered_activity()
    clerk, head = (person(role, version.department) for role in (Role.CLERK, Role.HEAD))
    request = request_activity_abolition(version, on=today, reason="事業の終了", actor=clerk)
    transitions.approve(request, actor=head)
    transitions.register(request, on=today, actor=person(Role.OFFICE))
    own = transitions.hand_on(activity_draft(version.department), actor=head)
    assert listed() == [("自己承認", "activityversion", own.pk)]


def test_a_head_s_own_business_is_listed_where_filings_need_no_approval():
    department = made.section("住民課")
    clerk, head = (person(role, department) for role in (Role.CLERK, Role.HEAD))
    today = timezone.localdate()

    def abolition(actor):
        return request_activity_abolition(registered_activity(department), on=today, reason="終了", actor=actor)

    abolition(clerk)
    transitions.hand_on(activity_draft(department), actor=head)  # somebody else's draft
    own = abolition(head)
    assert listed() == [("自ら起案して提出", "activityversion", own.pk)]


@pytest.mark.parametrize(("mode", "kind"), [(Mode.NONE, "決裁を経ない発出"), (Mode.RECORDED, "紙の決裁")])
def test_a_paper_that_nobody_approved_in_the_application_is_listed_once(mode, kind):
    choose(mode)
    today = timezone.localdate()
    meeting = meeting_of(TermFactory(), held_on=today + timedelta(20))
    given = IssueDetails(approved_on=today, approver="総務部長") if mode == Mode.RECORDED else IssueDetails()
    convene_meeting(meeting, actor=person(Role.SECRETARIAT), particulars=given)
    assert listed() == [(kind, "dispatch", Dispatch.objects.get().pk)]


def test_an_approval_that_was_typed_on_a_later_day_is_listed_apart():
    choose_one_officer()
    officer, today = person(Role.OFFICE, department := made.section("総務課")), timezone.localdate()
    approval = PaperApproval(today - timedelta(3), "総務課長")
    proposal = steps.submit_proposal(
        written_by(officer, department), actor=officer, on_paper=approval, on=timezone.localdate()
    )
    choose(Mode.RECORDED)
    given = IssueDetails(approved_on=today - timedelta(3), approver="総務部長")
    convene_meeting(
        meeting_of(TermFactory(), held_on=today + timedelta(20)), actor=person(Role.SECRETARIAT), particulars=given
    )
    kind = "紙の決裁（事後入力）"
    assert listed() == [(kind, "dispatch", Dispatch.objects.get().pk), (kind, "proposal", proposal.pk)]


def test_a_role_that_the_only_administrator_gives_themselves_is_listed():
    admin, department = person(Role.ADMIN), made.section("総務課")
    for user in (person(Role.CLERK), admin):
        add_role(admin, user, department, change_reason="兼務")
    assert listed() == [("自己承認", "accesschange", AccessChange.objects.get(user=admin, actor=admin).pk)]


def test_nothing_found_is_said_only_of_what_was_searched(client, monkeypatch):
    client.force_login(person(Role.AUDITOR))
    url, nothing, later = reverse("unusual_changes"), "該当する操作はありません", timezone.localdate() + timedelta(5)
    end_transaction()
    monkeypatch.setattr(backlog, "ON_A_PAGE", 1)
    assert nothing not in client.get(url).text
    monkeypatch.undo()
    indexing.complete()
    assert nothing in client.get(url).text
    assert nothing not in client.get(url, {"since": "いつか"}).text
    assert client.get(url, {"since": later}).context["until"] == later
