"""For each task source, how its task is made and who has it (`driving.Case`); or why it cannot be driven."""

from datetime import date, timedelta

from django.urls import reverse

from councils.meetings.services import outcomes
from councils.models import Result
from disclosures.appeals.services.course import rule_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.appeals.services.parties import notify_party
from disclosures.cases.services.closing import close_request
from disclosures.decisions.services.deciding import notify_outcome
from disclosures.models import Ruling
from incidents.cases.services.reporting import close_incident
from incidents.models import StatementKind
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.publication.services.yearly_tables import publish_yearly_table
from incidents.spreading.services import spread_answers
from incidents.statements.services import draft_statement
from incidents.timeline.services import send_new_facts
from nerima_core.dispatches.models import ApprovalPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports.commission_visits.services import add_visit_finding
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.errata import publish_errata
from registry.activities.services import abolish_activity
from registry.records.models import Party
from registry.records.review.services import inquiries
from registry.records.states import Route
from tests.assessments import factories as works
from tests.disclosures import standing
from tests.dispatches.desk import dispatch_of, read_and_approve
from tests.file_register import factories as files
from tests.incidents import factories as cases
from tests.organization.factories import person
from tests.public.factories import publishing_by
from tests.records import factories as made
from tests.records.survey_factories import submitted_sheet
from tests.registry import factories as activities
from tests.reports.factories import matter
from tests.reverses.pairs import REASON, start
from tests.reverses.tables import (
    assessments,
    audits,
    complaints,
    copies,
    councils,
    incidents,
    plans,
    proposals,
    records,
    reports,
    safeguards,
)
from tests.reverses.tables import disclosure_requests as requests
from tests.reverses.tables.complaints import nothing
from tests.reverses.ward import DAY
from tests.safeguards.factories import plan
from tests.tasks import owed_cases
from tests.tasks.driving import Case
from tests.visiting import Visitor

_WATCHED = "the next step is somebody else's, so it has no verb and no button"
NOT_DRIVEN = {
    "incidents.ReportsToComplete": "a further 確報 settles it; tests/incidents/test_open_commitments.py follows it",
    "incidents.CouncilReportsOwed": "tests/councils/test_incident_papers.py follows it to the issued paper",
    "administration.LayoutsToAdopt": "tests/administration/test_layout_pages.py follows it to the adoption",
    "administration.ExposuresToReview": "an earlier release leaves it; tests/files/gate/test_exposures.py follows it",
    "disclosures.ExposuresToSettle": "tests/disclosures/redaction/test_exposures.py follows it to its end",
    "administration.MissingAccounts": "its form is in the admin; test_given.py sends it",
    "audits.TrailFaults": "a forged row is mended by a restore on the server",
    **owed_cases.NOT_DRIVEN,
    "file_register.FileDutiesOfTheOffice": _WATCHED,
    "councils.MinutesToCorrect": "tests/public/test_on_purpose.py follows it to the published correction",
    **dict.fromkeys(
        ("operations.AttackKinds", "operations.ItemsWithoutRegister"),
        "only an earlier release leaves it; tests/operations/test_left_by_upgrade.py follows it",
    ),
    "disposal.ListsWithoutDue": "tests/disposal/test_disposal.py follows it to the new day",
    "operations.Problems": "disk, backup and worker are mended on the server",
    "records.EmptyRenewals": "tests/records/test_renewals.py follows it to the withdrawal",
    "records.AcceptedProposals": _WATCHED,
    "records.ScheduledProposals": _WATCHED,
    "records.WatchedEndings": _WATCHED,
    "registry.WatchedInconsistencyTasks": "the office can only remind; the department's own task is driven",
}
SINCE, YESTERDAY = date(2024, 4, 1), DAY - timedelta(days=1)


@start(proposals.submitted)
def inquired(w):
    asked = inquiries.Participant(Party.DEPARTMENT)
    inquiries.ask_inquiry(w.proposal, asked=asked, text="件数は。", actor=w.office)


@start(nothing)
def unregistered(w):
    made.submitted(department=w.department)


@start(records.outsourcing, on=DAY + timedelta(days=400))
def a_year_later(w):
    pass


@start(records.survey)
def all_submitted(w):
    submitted_sheet(w.sheet)


@start(nothing)
def awaiting_heads(w):
    activities.awaiting_activity(w.department)
    files.awaiting_file(w.department)


@start(nothing)
def file_beside_activity(w):
    activities.registered_activity(w.department)
    files.registered_file(w.department)


ANSWERS = {"volume": "約100人"}
MISSING = dict.fromkeys(["work", "items", "protection", "responsible"], "見本")
RECORDS = [
    Case("records.ProvisionsToConfirm", proposals.use_submitted, "other_clerk"),
    Case("records.InquiriesToAnswer", inquired, "clerk"),
    Case("records.RequestedPapers", proposals.paper_written, "clerk"),
    Case("records.ProposalsToApprove", proposals.awaiting_head, "head"),
    Case("records.UnregisteredProposals", unregistered, "clerk"),
    Case("records.ProposalDrafts", proposals.draft, "clerk", typed=ANSWERS, presses=8),
    Case("records.OwnDrafts", proposals.draft_of_the_head, "head", typed=ANSWERS, presses=8),
    Case("records.IncompleteRecords", records.outsourcing, "clerk", press=["追加入力"], typed=MISSING),
    Case("records.Endings", records.use, "clerk", press=["終了する"]),
    Case("records.ContractsToRenew", records.marked, "clerk"),
    Case("records.RenewalsToApprove", records.renewal_requested, "head"),
    Case("records.Inspections", a_year_later, "clerk"),
    Case("records.SheetsToAnswer", records.survey, "clerk"),
    Case("records.SurveysUnderWay", all_submitted, "office"),
]


@start(councils.meeting)
def to_be_reported(w):
    proposals.undo_acceptance(w)
    proposals.accept(w, Route.REPORT)


@start(councils.all_present)
def result_undone(w):
    outcomes.record_outcome(w.item, result=Result.CONTINUED, actor=w.secretary)
    councils.close(w)
    w.item.refresh_from_db()
    councils.undo_outcome(w)


COUNCILS = [
    Case("councils.ProposalsToAccept", proposals.submitted, "office"),
    Case("councils.Candidates", councils.meeting, "secretary", presses=1),
    Case("councils.Candidates", to_be_reported, "secretary", presses=1),
    Case("councils.Candidates", councils.term, "secretary"),
    Case("councils.MeetingsAhead", councils.all_present, "secretary", typed={"result": Result.CONTINUED}, presses=4),
    Case("councils.MinutesToWrite", councils.minutes_drafted, "secretary"),
    Case("councils.MinutesToReview", councils.sent, "office"),
    Case("councils.MinutesToWrite", councils.settled, "secretary"),
    Case("councils.MeetingsToCorrect", result_undone, "secretary"),
]


@start(nothing)
def drafts(w):
    activities.activity_draft(w.department, number_as_printed="1303-01")
    files.file_draft(w.department)


@start(nothing)
def submissions(w):
    activities.submitted_activity(w.department, number_as_printed="1303-01")
    files.submitted_file(w.department)


@start(nothing)
def file(w):
    w.version, w.other = (activities.registered_activity(w.department, SINCE, name=name) for name in ("収納", "徴収"))
    w.file = files.registered_file(w.department, SINCE, activities=[w.version.activity])


@start(file)
def counted(w):
    files.counted(w.file, "2,000人", SINCE)


@start(file)
def its_only_activity_abolished(w):
    abolish_activity(w.version, on=YESTERDAY, reason=REASON, actor=w.office)


@start(file)
def one_of_its_activities_abolished(w):
    files.registered_file(w.department, SINCE, name="徴収簿", activities=[w.version.activity, w.other.activity])
    abolish_activity(w.other, on=YESTERDAY, reason=REASON, actor=w.office)


@start(file)
def counter_moved(w):
    files.policy(publishes_small=False, request_office="見本の新しい窓口")


REGISTERS = [
    Case("registry.OutdatedCopies", counter_moved, "office"),
    Case("registry.ActivityDrafts", drafts, "clerk", typed={"keeping": "none"}),
    Case("registry.ActivitiesToRegister", submissions, "office"),
    Case("registry.InconsistencyTasks", its_only_activity_abolished, "office", press=["ファイルを廃止"]),
    Case(
        "registry.InconsistencyTasks",
        one_of_its_activities_abolished,
        "clerk",
        press=["ファイルの変更を起案"],
        typed={"activities": "収納"},
    ),
    Case("registry.InconsistencyTasks", proposals.decided, "clerk", press=["条件への対応を報告"]),
    Case("registry.PlanChangesToApprove", plans.asked, "head"),
    Case("registry.PlanChangesToAccept", plans.approved, "office"),
    Case("registry.ActivitiesToApprove", awaiting_heads, "head"),
    Case("file_register.FilesToApprove", awaiting_heads, "head"),
    Case("file_register.FilesWithoutActivity", file_beside_activity, "office", typed={"activity": True}),
    Case("file_register.FileDrafts", drafts, "clerk"),
    Case("file_register.FilesToRegister", submissions, "office"),
    Case("file_register.FilesToCount", file, "clerk", typed={"text": "2,000人"}),
    Case("file_register.FileDuties", counted, "office"),
]


@start(nothing)
def kept_long_enough(w):
    standing.closed(years=1, on=date(2024, 6, 28))


@start(kept_long_enough, on=date(2026, 4, 2))
def in_the_next_year(w):
    pass


@start(requests.corrected)
def correction_granted(w):
    notify_outcome(w.case.outcomes.get(), notified_on=DAY, on=DAY, actor=w.office)


@start(requests.advised)
def ruled(w):
    rule_appeal(w.appeal, ruled_on=DAY, ruling=Ruling.REJECTED, on=DAY, actor=w.office)


@start(requests.executed)
def won_after_the_closing(w):
    by = {"on": DAY, "actor": w.office}
    close_request(w.case, retention_years=1, **by)
    appeal = rule_appeal(requests.file_appeal(w), ruled_on=DAY, ruling=Ruling.UPHELD, **by)
    notify_party(appeal.parties.get(), days={"ruling_told_on": DAY}, **by)
    redecide_appeal(appeal, kind="full", decided_on=DAY, notified_on=DAY, **by)
    requests.apply(w)
    requests.pay(w)


REQUESTS = [
    Case("disclosures.RequestsToDecide", requests.opened, "office"),
    Case(
        "disclosures.RequestsToDecide", requests.answered, "office", typed={"kind": "partial", "checked_titles": True}
    ),
    Case("disclosures.RequestsToFinish", requests.paid, "office"),
    Case("disclosures.RequestsToFinish", requests.executed, "office"),
    Case("disclosures.AppealsUnderWay", ruled, "office", press=["通知日のみ登録"], typed={"ruling_told_on": str(DAY)}),
    Case("disclosures.RequestsToFinish", won_after_the_closing, "office"),
    Case("disclosures.StaysToDecide", requests.stay_asked, "office", typed={"result": True}),
    Case("disclosures.RequestsToErase", in_the_next_year, "office"),
    Case("disclosures.CopiesToCheck", copies.submitted, "checker", typed={"pages": True}),
    Case("disclosures.ReferralsToAnswer", requests.referred, "clerk"),
    Case("disclosures.RemediesToRecord", correction_granted, "clerk"),
]


@start(incidents.last_years)
def table_outdated(w):
    publish_yearly_table(incidents.LAST_YEAR, on=DAY, actor=w.office)
    cases.confirmed(cases.edited(cases.Incident.objects.get(), "70名分", reason=REASON), DAY)


@start(incidents.accepted)
def spread_opened(w):
    cases.spread(w.incident, DAY)


@start(incidents.spread)
def all_answered(w):
    for answer in w.spread.answers.filter(reply=""):
        spread_answers.answer_spread(answer, reply="none", note="", lock=answer.lock, on=DAY, actor=SYSTEM)


@start(incidents.accepted)
def timeline_entered(w):
    typed = {"lines": "R8.2.27 連絡があった。", "do": "save"}
    Visitor(w.clerk).client.post(reverse("edit_timeline", args=[w.incident.pk]), typed)


@start(incidents.accepted)
def new_fact_sent(w):
    send_new_facts(w.incident, found_on=DAY, text="別の宛先にも送付していた。", on=DAY, actor=w.clerk)


@start(incidents.answered)
def closed_with_a_measure(w):
    close_incident(w.incident, measures="2人で確認する。", due_on=DAY, on=DAY, actor=w.office)


@start(incidents.answered)
def closed_without_consent_check(w):
    closed = close_incident(w.incident, on=DAY, actor=w.office)
    closed.store_as(SYSTEM, action="close_incident", subcontract_consent="open")


@start(incidents.answered)
def closed_with_a_draft(w):
    cases.confirmed(w.incident, DAY)
    given = {"kind": StatementKind.PRESS_RELEASE, "law": "", "paper_day": DAY}
    draft_statement(w.incident, actor=w.office, **given)
    close_incident(w.incident, on=DAY, actor=w.office)


@start(incidents.answered)
def publication_decided(w):
    cases.confirmed(w.incident, DAY)
    given = {"publication_ground": REASON}
    decide_publication(
        w.incident, publication="at_once", reason="", lock=w.incident.lock, on=DAY, actor=w.office, **given
    )


@start(incidents.answered)
def ready_to_close(w):
    w.incident.store_as(w.office, action="decide_publication", publication="withheld", publication_ground=REASON)


@start(ready_to_close)
def hold_ended(w):
    w.incident.store_as(w.office, action="decide_publication", held_until=DAY, hold_reason=REASON)


@start(publication_decided)
def publication_outdated(w):
    incident = cases.Incident.objects.get()
    incident = publish_incident(incident, published_on=DAY, lock=incident.lock, on=DAY, actor=w.office)
    cases.confirmed(cases.edited(incident, "3名分", reason=REASON), DAY)


@start(publication_decided)
def account_outdated(w):
    incident = cases.Incident.objects.get()
    incident = publish_incident(incident, published_on=DAY, lock=incident.lock, on=DAY, actor=w.office)
    cases.edited(incident, "2名分", cause="応援の職員の確認不足")


@start(incidents.answered)
def release_outdated(w):
    cases.confirmed(w.incident, DAY)
    cases.sent(w.incident, StatementKind.PRESS_RELEASE, DAY)
    cases.confirmed(cases.edited(w.incident, "3名分"), DAY)


INCIDENTS = [
    Case(
        "incidents.UpdatesOwed", release_outdated, "office", press=["行わないことに決定"], typed={"audience": "press"}
    ),
    Case("incidents.NewFactsToReview", new_fact_sent, "office"),
    Case("incidents.IncidentsToClose", ready_to_close, "office"),
    Case("incidents.ConsentsToCheck", closed_without_consent_check, "office", typed={"consent": "given"}),
    Case("incidents.LeftoverDrafts", closed_with_a_draft, "office"),
    Case("incidents.UpdatesOwed", publication_outdated, "office", typed={"reason": REASON}),
    Case("incidents.UpdatesOwed", account_outdated, "office"),
    Case("incidents.MeasuresToDo", closed_with_a_measure, "clerk"),
    Case("incidents.PublicationsToDo", publication_decided, "office", press=["発表せずに公表日を登録"]),
    Case("incidents.HeldPublications", hold_ended, "office", typed={"publication_ground": REASON}),
    Case("incidents.IncidentsToAccept", incidents.reported, "office"),
    Case("incidents.ReportsOwed", incidents.accepted, "office", typed={"has_*": "no", "risks_*": "no", "is_*": "no"}),
    Case("incidents.OwnIncidents", incidents.accepted, "clerk", typed={"lines": "R8.2.27 連絡があった。"}),
    Case("incidents.OwnIncidents", timeline_entered, "clerk"),
    Case("incidents.OutdatedTables", table_outdated, "office", press=["編集"], typed={"reason": REASON}),
    Case("incidents.SpreadsToAnswer", spread_opened, "other_clerk"),
    Case("incidents.SpreadsUnderWay", all_answered, "office"),
]

improved = start(audits.settled)(audits.report_improvement)


@start(audits.submitted)
def paper_approved(w):
    read_and_approve(dispatch_of(w.paper), on=DAY, actor=w.auditor)


@start(nothing)
def no_policy(w):
    ApprovalPolicy().save_as(SYSTEM, action="edit_reference")


@start(nothing)
def own_role_asked(w):
    w.second = person(Role.ADMIN, w.office_department)
    values = {"user": w.admin.pk, "department": w.department.pk, "role": Role.CLERK, "valid_from": str(DAY)}
    Visitor(w.admin).client.post(reverse("admin:organization_assignment_add"), values | {"change_reason": "兼務"})


@start(nothing)
def asked_by_the_commission(w):
    matter(DAY, DAY, due_on=DAY + timedelta(days=7))


@start(reports.visit)
def visit_finding(w):
    add_visit_finding(w.matter, department=w.department, actor=w.office, **reports.FINDING)


@start(reports.issued)
def erratum_outdated(w):
    activities.registered_activity(w.department, SINCE, name="収納")
    found = corrections(AnnualReport.objects.of_year(reports.YEAR))
    publish_errata(reports.YEAR, chosen=found, on=DAY, actor=w.office)
    activities.registered_activity(w.department, SINCE, name="徴収")


@start(assessments.work)
def assessment_submitted(w):
    begun = works.started(works.counted(w.work, 5000, 10, DAY), judged_on=DAY, on=DAY)
    works.submitted(works.with_sheet(begun, DAY), DAY)


@start(assessments.work)
def handlers_owed(w):
    plan(DAY)


@start(assessments.work)
def year_ended(w):
    plan(DAY - timedelta(days=365))


@start(reports.issued)
def method_undecided(w):
    publishing_by("undecided")


A_PERSON = {"people*number": ["11", "", ""], "people*name": ["見本", "", ""]}
OVERSIGHT = [
    Case("administration.AccessChanges", own_role_asked, "second"),
    Case("assessments.Assessments", assessment_submitted, "office"),
    Case("audits.Findings", audits.settled, "clerk"),
    Case("audits.Findings", improved, "office"),
    Case("audits.PlannedAudits", audits.held, "auditor"),
    Case("complaints.OpenComplaints", complaints.received, "office"),
    Case("dispatches.PapersToApprove", audits.submitted, "auditor"),
    Case("dispatches.PapersToSend", paper_approved, "office"),
    Case("dispatches.PapersToSend", requests.letter_issued, "office"),
    Case("dispatches.PolicyToChoose", no_policy, "office", typed={"mode": True}),
    Case("public.ReportsToCorrect", erratum_outdated, "office", typed={"chosen": True}),
    Case("public.SiteToUpdate", reports.exported, "office"),
    Case("public.MethodToChoose", method_undecided, "office"),
    Case("reports.MattersToAnswer", asked_by_the_commission, "office"),
    Case("reports.VisitFindings", visit_finding, "office", typed={"improved_on": str(DAY)}),
    Case("reports.OutdatedErrata", erratum_outdated, "office", press=["掲載の取消し"]),
    Case("safeguards.SelfChecks", safeguards.filled, "clerk"),
    Case("safeguards.SelfChecks", safeguards.submitted, "head"),
    Case("safeguards.Remedies", safeguards.approved, "clerk"),
    Case("safeguards.Remedies", safeguards.remedied, "office"),
    Case("audits.AuditsToPlan", audits.rotation, "office"),
    Case("safeguards.CoursesToPlan", handlers_owed, "office"),
    Case("safeguards.YearsToStart", year_ended, "office"),
    Case("safeguards.YearsToClose", year_ended, "office"),
    Case("safeguards.OwedDuties", handlers_owed, "clerk", "マイナンバーを*", typed=A_PERSON),
    Case("safeguards.OwedDuties", safeguards.course, "clerk", "研修の*", typed={"*course*": True}),
    Case("safeguards.OwedDuties", safeguards.system, "clerk", "ログを*"),
]
CASES = [*RECORDS, *COUNCILS, *REGISTERS, *REQUESTS, *INCIDENTS, *OVERSIGHT, *owed_cases.CASES]
