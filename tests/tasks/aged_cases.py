"""A case for every source: those of `cases.py`, and one for each source whose button is not driven there."""

from datetime import timedelta

from django.utils import timezone

from councils.meetings.services import outcomes
from councils.models import Result
from incidents.models import IncidentKind, StatementKind, StatementSection
from nerima_core.files.models import ExposureReview
from nerima_core.history.write_context import SYSTEM
from oversight.assessments.models import Assessment
from oversight.audits.models import AuditItem, TrailCheck
from oversight.audits.standard_items import standard_items
from registry.activities.services import abolish_activity
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.records.models import RenewalBatch
from tests.councils.factories import TermFactory, an_amendment, meeting_of
from tests.councils.sittings import told
from tests.incidents import factories as leaks
from tests.reverses.pairs import REASON, start
from tests.reverses.tables import assessments, audits, council_letters, councils, incidents, proposals, records, reports
from tests.reverses.tables import disclosure_requests as requests
from tests.reverses.tables.complaints import nothing
from tests.reverses.ward import DAY
from tests.tasks import cases, owed_cases
from tests.tasks.driving import Case
from tests.tasks.test_owners import report_begun

# Their tasks may have no day, and the home then says 至急 or 期日なし.
UNDATED = {
    "operations.Problems": "nothing records when a disk filled up",
    "public.SiteToUpdate": "a page also changes without a publication, as when a version takes effect",
    "public.MethodToChoose": "it is due at once",
    "public.ReportsToCorrect": "a comparison of totals does not tell which write changed them",
}


def store(row):
    return row.save_as(SYSTEM, action="load_demo")


@start(nothing)
def left_by_an_upgrade(w):
    store(ExposureReview(pk=1, is_open=True, exposures=[{"title": "見本の資料"}]))
    store(IncidentKind(name="見本のランサム被害", position=99))
    text = next(item["text"] for item in standard_items() if item["register"])
    store(AuditItem(text=text, position=99))


@start(nothing)
def trail_forged(w):
    store(TrailCheck(begun_at=timezone.now(), ended_at=timezone.now(), is_full=True, links=1, fault_count=1))


@start(requests.opened)
def withheld_word_sent(w):
    w.case.refresh_from_db()
    w.case.exposure_found_on = timezone.localdate()
    store(w.case)


@start(nothing)
def amendment_drafted(w):
    an_amendment()


@start(nothing)
def renewal_emptied(w):
    store(RenewalBatch(fiscal_year=2026, department=w.department, written_by=w.clerk))


@start(incidents.answered)
def final_left_open(w):
    report = leaks.sent(w.incident, StatementKind.FINAL, DAY, law="act")
    store(StatementSection(statement=report, key="cause", heading="原因", text="不明（理由：調査中）", position=1))


@start(incidents.answered)
def left_for_the_batch(w):
    w.incident.store_as(w.office, action="decide_publication", publication="batch", publication_ground=REASON)


@start(councils.published)
def place_corrected(w):
    w.meeting.store_as(SYSTEM, action="load_demo", place="見本の別室")


@start(councils.all_present)
def item_put_off(w):
    outcomes.record_outcome(told(w.meeting), result=Result.CONTINUED, actor=w.secretary)
    outcomes.record_outcome(w.item, result=Result.CONTINUED, actor=w.secretary)
    councils.close(w)


@start(reports.issued)
def meeting_ahead(w):
    term = TermFactory(starts_on=DAY - timedelta(days=400), ends_on=DAY + timedelta(days=300))
    meeting_of(term, held_on=DAY + timedelta(days=30))


@start(proposals.submitted)
def two_meetings_ahead(w):
    term = TermFactory(starts_on=DAY - timedelta(days=400), ends_on=DAY + timedelta(days=300))
    for days in (7, 70):
        meeting_of(term, held_on=DAY + timedelta(days=days + 7), papers_due_on=DAY + timedelta(days=days))


@start(assessments.started)
def hearing_moved(w):
    Assessment.objects.get().store_as(SYSTEM, action="load_demo", shown={"sheets": [], "hearing": "以前の期間"})


@start(owed_cases.ran_out)
def listed_without_a_day(w):
    disposal = draw_up_disposal(due_on=DAY, on=DAY, actor=w.office)
    disposal.store_as(SYSTEM, action="load_demo", due_on=None)


@start(cases.file)
def abolition_ahead(w):
    abolish_activity(w.version, on=DAY + timedelta(days=10), reason=REASON, actor=w.office)


@start(proposals.awaiting_head)
def head_left(w):
    w.head.store_as(SYSTEM, action="edit_organization", is_active=False)


@start(council_letters.opinion_issued)
def opinion_outdated(w):
    outcomes.undo_outcome(w.letter.item.outcome, reason=REASON, actor=SYSTEM)


@start(incidents.answered)
def incident_on_an_agenda(w):
    item = told(meeting_of(TermFactory(), held_on=DAY + timedelta(days=20)))
    item.store_as(SYSTEM, action="edit_agenda_item", incident=w.incident)


AGED_CASES = [
    *cases.CASES,
    Case("administration.ExposuresToReview", left_by_an_upgrade, "office"),
    Case("administration.LayoutsToAdopt", nothing, "office"),
    Case("administration.MissingAccounts", head_left, "admin"),
    Case("assessments.Assessments", assessments.work, "clerk"),
    Case("assessments.PublicRoundsToCorrect", hearing_moved, "office"),
    Case("assessments.WorksWithoutActivity", assessments.started, "clerk"),
    Case("audits.PaperDrafts", audits.paper, "office"),
    Case("audits.TrailFaults", trail_forged, "auditor"),
    Case("councils.AmendmentsUnderWay", amendment_drafted, "secretary"),
    Case("councils.CarriedItems", item_put_off, "secretary"),
    Case("councils.LetterDrafts", council_letters.opinion_drafted, "secretary"),
    Case("councils.LettersToCorrect", opinion_outdated, "secretary"),
    Case("councils.OpinionsToDraft", council_letters.answered, "secretary"),
    Case("councils.OpinionsToPublish", council_letters.opinion_issued, "secretary"),
    Case("councils.MinutesToCorrect", place_corrected, "secretary"),
    Case("councils.PapersToReport", meeting_ahead, "secretary"),
    Case("councils.ProposalsToAccept", two_meetings_ahead, "office"),
    Case("councils.WatchedFollowUps", councils.followup, "secretary"),
    Case("disclosures.ExposuresToSettle", withheld_word_sent, "office"),
    Case("disclosures.RequestsToDecide", owed_cases.correction_lapsed, "office"),
    Case("disposal.ListsUnderWay", owed_cases.listed, "office"),
    Case("disposal.ListsWithoutDue", listed_without_a_day, "office"),
    Case("file_register.FileDutiesOfTheOffice", cases.counted, "clerk"),
    Case("incidents.CouncilReportsOwed", incident_on_an_agenda, "office"),
    Case("incidents.PublicationsToDo", left_for_the_batch, "office"),
    Case("incidents.ReportsToComplete", final_left_open, "office"),
    Case("operations.AttackKinds", left_by_an_upgrade, "office"),
    Case("operations.ItemsWithoutRegister", left_by_an_upgrade, "office"),
    Case("operations.Problems", trail_forged, "admin"),
    Case("records.AcceptedProposals", proposals.accepted, "office"),
    Case("records.EmptyRenewals", renewal_emptied, "clerk"),
    Case("records.ScheduledProposals", councils.with_agenda, "office"),
    Case("records.WatchedEndings", records.use, "office"),
    Case("registry.InconsistencyTasks", abolition_ahead, "office"),
    Case("registry.WatchedInconsistencyTasks", proposals.decided, "office"),
    Case("reports.ReportToIssue", report_begun, "office"),
]
