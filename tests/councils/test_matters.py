"""The agenda offers what the application holds, with its paper, and the meeting's result goes back."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.services.agenda import add_block, add_item
from councils.agenda.services.matters import bring_matter
from councils.follow_ups.services import answer_followup, create_followup
from councils.keeping import PAPERS
from councils.meetings.services.outcomes import record_outcome, undo_outcome
from councils.minutes.services.minutes import begin_minutes, send_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import FollowUp, FollowUpKind, FollowUpStatus, Result
from councils.papers.forms import AddPaperForm
from councils.papers.services import remove_paper
from incidents.models import Statement, StatementKind
from nerima_core.common import fiscal_year
from nerima_core.dispatches.models import Dispatch
from nerima_core.files.kinds import FileType
from nerima_core.files.services import content_of, store
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from nerima_privacy.reports.models import AnnualReport
from oversight.assessments.models import Assessment
from tests.assessments import factories as works
from tests.audits import factories as audits
from tests.audits import test_audit_papers as audit_papers
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import adjourned, sitting
from tests.files.conftest import SAMPLES
from tests.home.dashboards import tasks
from tests.incidents.factories import known
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import token
from tests.reports import factories as reports
from tests.seeds import seed_layouts
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


@pytest.fixture
def today():
    return timezone.localdate()


@pytest.fixture
def term(today):
    return TermFactory(starts_on=today - timedelta(days=400), ends_on=today + timedelta(days=300))


def test_the_yearly_report_reaches_the_packet_as_it_was_issued(term, today):
    name_ward("見本区", actor=SYSTEM)
    office, year = person(Role.OFFICE), fiscal_year.of(today) - 1
    AnnualReport(fiscal_year=year).save_as(SYSTEM, action="edit_annual_report")
    assert len(tasks(office, "report_to_issue")) == 1
    reports.table_issued(year, today)
    report, meeting = reports.issued(year, today), meeting_of(term, held_on=today + timedelta(days=9))
    visitor, (task,) = Visitor(office), tasks(office, "papers_to_report")
    for page in ("view_agenda", "add_meeting_paper"):
        assert str(report) in visitor.open(reverse(page, args=[meeting.pk])).response.text
    page = visitor.open(task.url)
    for _ in range(2):  # a double click
        assert visitor.press(page, page.primary()[0]).url == reverse("view_agenda", args=[meeting.pk])
    paper = meeting.papers.get()
    assert (paper.item.title, paper.is_ready) == (f"{report}について", True)
    assert content_of(paper.file) == visitor.client.get(reverse("print_annual_report", args=[year])).content
    assert tasks(office, "papers_to_report") == tasks(office, "report_to_issue") == []
    again = {"item": paper.item_id, "matter": f"annual-report-{report.pk}"}
    assert visitor.client.post(reverse("add_meeting_paper", args=[meeting.pk]), again).status_code == 303
    assert meeting.papers.last().file.digest == paper.file.digest


def test_a_review_waits_for_the_hearing_keeps_its_number_and_follows_the_outcome(term, today):
    row = works.heard(works.with_sheet(works.started(works.work(persons=350_000))), today - timedelta(days=40))
    (matter,) = matters.pending_matters(today)
    early = meeting_of(term, held_on=row.heard_until)
    with pytest.raises(DomainError, match="意見聴取の末日"):
        bring_matter(early, matter=matter, actor=SYSTEM)
    first = sitting(held_on=today - timedelta(days=2), term=term)
    item = bring_matter(first, matter=matter, actor=SYSTEM)
    second = sitting(members=0, held_on=today - timedelta(days=1), term=term)
    assert matters.pending_matters(today) == []
    with pytest.raises(DomainError, match="既にあります"):
        bring_matter(second, matter=matter, actor=SYSTEM)
    record_outcome(item, result=Result.CONTINUED, actor=SYSTEM)
    again = bring_matter(second, matter=matters.pending_matters(today)[0], actor=SYSTEM)
    assert again.consultation == item.consultation
    outcome = record_outcome(again, result=Result.APPROVED, actor=SYSTEM)
    assert Assessment.objects.get().reviewed_on == second.held_on
    undo_outcome(outcome, reason="誤り", actor=SYSTEM)
    assert Assessment.objects.get().reviewed_on is None
    outcome = record_outcome(again, result=Result.APPROVED, actor=SYSTEM)
    works.submitted(Assessment.objects.get(), today)
    with pytest.raises(DomainError, match="提出済み"):
        undo_outcome(outcome, reason="誤り", actor=SYSTEM)


def test_an_answer_is_its_own_paper_and_is_reported_by_the_outcome(term, today):
    first = adjourned(sitting(held_on=today - timedelta(days=30), term=term))
    row = create_followup(first, kind=FollowUpKind.REQUEST, task="件数を示す", actor=SYSTEM)
    answer_followup(row, answer="12件です。", lock=row.lock, actor=SYSTEM)
    second, secretary = sitting(members=0, held_on=today - timedelta(days=1), term=term), person(Role.SECRETARIAT)
    values = {"waiting": f"follow-up-{row.pk}"}
    assert Visitor(secretary).client.post(reverse("put_on_agenda", args=[second.pk]), values).status_code == 303
    assert "12件です。" in second.papers.get().text
    outcome = record_outcome(second.items.get(), result=Result.REPORTED, actor=secretary)
    assert FollowUp.objects.get().reported_at == second
    undo_outcome(outcome, reason="誤り", actor=secretary)
    assert FollowUp.objects.get().status == FollowUpStatus.ANSWERED


def test_the_review_of_the_minutes_is_the_reviewers_task():
    minutes, writer = begin_minutes(adjourned(sitting()), actor=SYSTEM), person(Role.SECRETARIAT)
    add_utterance(minutes, speaker="会長", text="開会します。", actor=writer)
    send_minutes(minutes, actor=writer)

    def waits(*users):
        return [[task.is_awaited for task in tasks(user, "minutes_to_review")] for user in users]

    assert waits(writer) == [[False]]
    office = person(Role.OFFICE)
    assert waits(writer, office) == [[True], [False]]
    assert waits(writer, person(Role.SECRETARIAT), office) == [[True], [False], []]


def test_a_replaced_report_and_that_of_a_cancelled_incident_are_not_offered(today):
    case, pdf = known(), store("報告.pdf", SAMPLES[FileType.PDF], actor=SYSTEM, purpose=PAPERS)
    given = {"kind": StatementKind.COUNCIL_REPORT, "status": "issued", "paper_day": today, "issued_on": today}
    old, new = (
        Statement(incident=case, file=pdf, token=token(), **given).save_as(SYSTEM, action="load_demo") for _ in range(2)
    )
    Dispatch(kind=old.PAPER_KIND, row=old.pk, status="replaced", paper_day=today).save_as(SYSTEM, action="load_demo")
    assert [one.row for one in matters.pending_matters(today)] == [new]
    meeting = meeting_of(TermFactory(), held_on=today)
    assert list(AddPaperForm(meeting=meeting).fields["report"].queryset) == [new]
    case.status, case.cancel_reason = "cancelled", "誤り"
    case.save_as(SYSTEM, action="load_demo")
    assert matters.pending_matters(today) == []


def test_a_report_that_was_put_off_is_a_task_again(term, today):
    name_ward("見本区", actor=SYSTEM)
    day, office = today - timedelta(days=5), person(Role.OFFICE)
    reports.table_issued(fiscal_year.of(day) - 1, day)
    reports.issued(fiscal_year.of(day) - 1, day)
    first = sitting(held_on=today - timedelta(days=2), term=term)
    item = bring_matter(first, matter=matters.pending_matters(today)[0], actor=SYSTEM)
    record_outcome(item, result=Result.CONTINUED, actor=SYSTEM)
    adjourned(first)
    second = meeting_of(term, held_on=today + timedelta(days=9))
    assert len(tasks(office, "papers_to_report")) == 1
    bring_matter(second, matter=matters.pending_matters(today)[0], actor=SYSTEM)
    assert tasks(office, "papers_to_report") == []


def test_a_paper_that_was_attached_to_a_typed_item_waits_no_longer(term, today):
    name_ward("見本区", actor=SYSTEM)
    seed_layouts(SYSTEM)
    audits.AuditItemFactory()
    audits.settled(audits.planned(DepartmentFactory()))
    paper = audit_papers.issued(audit_papers.filled(audit_papers.drafted()), on=today)
    year = fiscal_year.of(today) - 1
    reports.table_issued(year, today)
    report = reports.issued(year, today)
    meeting = meeting_of(term, held_on=today + timedelta(days=9))
    item = add_item(add_block(meeting, kind="report", actor=SYSTEM), title="年度の報告", actor=SYSTEM)
    client = Visitor(person(Role.OFFICE)).client
    for chosen in (
        {"file": SimpleUploadedFile("監査.pdf", content_of(paper.file))},
        {"matter": f"annual-report-{report.pk}"},
    ):
        given = {"item": item.pk, **chosen}
        assert client.post(reverse("add_meeting_paper", args=[meeting.pk]), given).status_code == 303
    assert matters.pending_matters(today) == []
    for laid in meeting.papers.all():
        remove_paper(laid, actor=SYSTEM)
    assert len(matters.pending_matters(today)) == 2
