"""The cases of what was promised, found or listed: follow-ups, numbers, anomalies, complaints and disposal."""

from datetime import date, timedelta

from councils.amendments.services import enact_amendment
from councils.members.services.members import begin_term
from disclosures.deadlines.services.corrections import ask_request_correction
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from nerima_privacy.public.models import PublicPolicy
from oversight.complaints.services import refer_complaint
from registry.disposal.models import KindRetention
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.records.proposals.services.documents import add_retention, number_proposal
from registry.records.states import Status
from tests.complaints.factories import complaint
from tests.councils.factories import BodyRuleFactory, an_amendment
from tests.disclosures.factories import received
from tests.organization.factories import person
from tests.public.factories import publishing_by
from tests.records import factories as made
from tests.registry.factories import registered_activity
from tests.reverses.pairs import start
from tests.reverses.tables import complaints, councils, reports, safeguards
from tests.reverses.tables.complaints import nothing
from tests.reverses.ward import DAY
from tests.tasks.driving import Case

NOT_DRIVEN = {
    "assessments.WorksWithoutActivity": "it takes a registration first; tests/assessments/test_hand_overs.py links one",
    "assessments.PublicRoundsToCorrect": "tests/public/test_on_purpose.py follows it",
    "councils.AmendmentsUnderWay": "it waits for the assembly, so it has no verb and no button",
    **dict.fromkeys(
        [
            "councils.OpinionsToDraft",
            "councils.LetterDrafts",
            "councils.LettersToCorrect",
            "councils.OpinionsToPublish",
        ],
        "tests/councils/test_letters.py follows it to the published 答申書",
    ),
    "councils.CarriedItems": "tests/councils/test_quorum_and_carry_over.py follows it onto the next agenda",
    "councils.PapersToReport": "tests/councils/test_matters.py follows it into the packet",
    "audits.PaperDrafts": "its texts are typed over several pages; tests/audits/test_audit_papers.py issues it",
    "reports.ReportToIssue": "tests/councils/test_matters.py issues the report, and the task is gone",
    "councils.WatchedFollowUps": "the secretariat can only remind; the department's own task is driven",
    "disposal.ListsUnderWay": "the office can only remind; the department's own task is driven",
}


@start(nothing)
def term_ends(w):
    w.body = BodyRuleFactory().body
    begin_term(w.body, number=1, starts_on=DAY - timedelta(days=700), ends_on=DAY + timedelta(days=29), actor=SYSTEM)


@start(nothing)
def enacted(w):
    enact_amendment(an_amendment(), enacted_on=DAY, effective_on=DAY, actor=SYSTEM)


@start(nothing)
def correction_lapsed(w):
    day = DAY - timedelta(days=14)
    ask_request_correction(
        received(day), text="年度", asked_on=day, due_on=day + timedelta(7), sends_later=False, on=DAY, actor=SYSTEM
    )


@start(nothing)
def registered_later(w):
    made.carry_on(made.draft(department=w.department), Status.DECIDED)
    registered_activity(w.department, name=made.LINKAGE_VALUES["activity_name"], number_as_printed="9003-77")


@start(nothing)
def unnumbered(w):
    registered_activity(w.department, name="他の業務", number_as_printed="9003-01")
    activity = registered_activity(w.department, number_as_printed="").activity
    made.carry_on(made.draft(department=w.department, activity=activity, activity_number=""), Status.DECIDED)


@start(nothing)
def of_a_department(w):
    w.complaint = complaint(received_on=DAY, department=w.department, text="案内が届いた。")


@start(of_a_department)
def referred(w):
    refer_complaint(w.complaint, department=w.department, text="案内が届いた。", due_on=DAY, on=DAY, actor=w.office)


@start(nothing)
def ran_out(w):
    name_ward("練馬区", actor=SYSTEM)
    period = add_retention(name="1年", years=1, actor=SYSTEM)
    KindRetention(kind="audit", period=period).save_as(SYSTEM, action="edit_reference")
    proposal = made.carry_on(made.draft(department=w.department, linked_until="令和5年3月31日"), Status.DECIDED)
    number_proposal(proposal, document_number="", retention=period, lock=proposal.lock, actor=SYSTEM)


@start(ran_out)
def listed(w):
    w.office_head = person(Role.HEAD, w.office_department)
    draw_up_disposal(on=date(2026, 2, 2), due_on=date(2026, 2, 16), actor=w.office)


@start(reports.issued)
def issued_without_policy(w):
    publishing_by("server")
    PublicPolicy.objects.get().store_as(SYSTEM, action="load_demo", valid_to=DAY)


CASES = [
    Case("complaints.ComplaintsToRefer", of_a_department, "office"),
    Case("complaints.PossibleLeaks", complaints.leak, "office", press=["報告不要とする"]),
    Case("complaints.PossibleLeaks", complaints.leak, "office"),
    Case("complaints.ReferralsToAnswer", referred, "clerk"),
    Case("councils.AmendmentsToFile", enacted, "office"),
    Case("councils.EndingTerms", term_ends, "secretary", typed={"number": "2"}),
    Case("councils.FollowUps", councils.followup, "clerk"),
    Case("councils.FollowUpsToReport", councils.followup_answered, "secretary"),
    Case("disclosures.LapsedCorrections", correction_lapsed, "office", press=["補正が届いた"]),
    Case("disposal.ListToDrawUp", ran_out, "office"),
    Case("disposal.PartsToConfirm", listed, "clerk"),
    Case("disposal.ListsToDecide", listed, "office_head"),
    Case("public.ReportsToPublish", issued_without_policy, "office"),
    Case("records.ActivitiesToNumber", unnumbered, "office"),
    Case("records.SheetsToLink", registered_later, "office"),
    Case("safeguards.Anomalies", safeguards.anomaly, "office", press=["報告不要とする"]),
    Case("safeguards.Anomalies", safeguards.anomaly, "head"),
]
