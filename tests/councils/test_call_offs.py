"""What is called off after the council has heard it is offered to the next agenda."""

from datetime import timedelta

import pytest
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.changes import agenda_changes
from councils.agenda.services.agenda import refresh_agenda
from councils.agenda.services.matters import bring_matter
from councils.meetings.services.outcomes import record_outcome
from councils.models import Result
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.filing.plan_changes.services import accept_plan_change, submit_plan_change
from registry.records.proposals.services.steps import withdraw_proposal
from registry.records.proposals.services.undoing import undo_withdrawal
from tests.councils.factories import meeting_of
from tests.councils.sittings import adjourned, consulted, sitting
from tests.dispatches.desk import TODAY
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.papers.rows import stored
from tests.records.factories import accepted, the_record
from tests.registry.test_plans import plan_of
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db
LATER = TODAY + timedelta(60)
REASON = "予算が付かなかったため"


def heard(result):
    item = consulted(sitting(members=1), accepted(linked_on=str(LATER)))
    record_outcome(item, result=result, actor=SYSTEM)
    adjourned(item.meeting)
    return item


def upgraded(days_ago):
    MigrationRecorder.Migration.objects.filter(app="councils").update(applied=timezone.now() - timedelta(days_ago))


def test_a_plan_that_is_called_off_is_offered_until_the_council_is_told():
    upgraded(days_ago=1)
    office = person(Role.OFFICE)
    item = stored(heard(Result.APPROVED), is_public=False, closed_ground="見本の理由")
    meeting = sitting(members=0, term=item.meeting.term, held_on=TODAY)
    assert matters.pending_matters(TODAY) == []
    plan = plan_of(the_record(item.proposal), LATER)
    accept_plan_change(submit_plan_change(plan, on=None, chosen=[], reason=REASON, actor=office), actor=office)

    (task,) = tasks(office, "papers_to_report")
    visitor = Visitor(office)
    page = visitor.open(task.url)
    visitor.press(page, page.primary()[0], {"meeting": True})
    report = meeting.items.get()
    assert (report.title, report.is_public) == (f"「{item.title}」の取りやめについて", False)
    assert REASON in report.papers.get().text
    assert matters.pending_matters(TODAY) == []

    record_outcome(report, result=Result.CONTINUED, actor=SYSTEM)
    (matter,) = matters.pending_matters(TODAY)
    report = bring_matter(sitting(members=0, term=meeting.term, held_on=TODAY), matter=matter, actor=SYSTEM)
    record_outcome(report, result=Result.REPORTED, actor=SYSTEM)
    assert matters.pending_matters(TODAY) == []


def test_a_withdrawal_is_offered_only_after_a_hearing_and_is_no_task_from_before_the_upgrade():
    office = person(Role.OFFICE)
    item = heard(Result.CONTINUED)
    sitting(members=0, term=item.meeting.term, held_on=TODAY)
    for proposal in (item.proposal, accepted()):
        withdraw_proposal(proposal, reason=REASON, actor=office)
    upgraded(days_ago=0)
    assert [matter.row for matter in matters.pending_matters(TODAY)] == [item.proposal]
    assert tasks(office, "papers_to_report") == []
    undo_withdrawal(item.proposal, reason="誤りのため", actor=office)
    assert matters.pending_matters(TODAY) == []


def test_the_report_of_an_undone_call_off_leaves_the_agenda_and_a_new_call_off_gets_its_own():
    office = person(Role.OFFICE)
    item = heard(Result.CONTINUED)
    meeting = meeting_of(item.meeting.term, held_on=TODAY)
    withdraw_proposal(item.proposal, reason=REASON, actor=office)
    bring_matter(meeting, matter=matters.pending_matters(TODAY)[0], actor=SYSTEM)
    assert agenda_changes(meeting) == []

    undo_withdrawal(item.proposal, reason="誤りのため", actor=office)
    assert len(agenda_changes(meeting)) == 1
    withdraw_proposal(item.proposal, reason="事業を見直すため", actor=office)
    assert matters.pending_matters(TODAY) == []
    refresh_agenda(meeting, actor=SYSTEM)
    assert not meeting.items.filter(is_removed=False).exists()
    assert not meeting.papers.filter(is_removed=False).exists()
    (matter,) = matters.pending_matters(TODAY)
    assert matter.text.endswith("３　理由\n事業を見直すため")
