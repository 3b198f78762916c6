"""The pages of the rotation, a visit, a contractor's files, notices and complaints."""

from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.reports.commission_visits import services as visits
from nerima_privacy.reports.models import MatterKind
from oversight.audits.rotation.services import plan_rotation
from oversight.complaints import services as complaints
from registry.activities.models import CollectingForm
from registry.records.contracts.services.supervision import add_supervision
from registry.records.models import OutsourcingVersion
from registry.records.sheets.kinds import OUTSOURCING
from tests.audits.factories import picture
from tests.complaints.factories import complaint
from tests.e2e.drafts import person
from tests.e2e.page import Page
from tests.registry.factories import registered_activity
from tests.reports.factories import matter

OFFICE, CLERK = "kokai-tanto", "shuno-tanto"


def oversight():
    today, department = timezone.localdate(), person(CLERK).assignments.get().department
    return [
        *_rotation(today, department),
        *_visit(today, department),
        *_contractor(today),
        *_forms(department),
        *_complaints(today, department),
        Page("assessment_plan", OFFICE),
    ]


def _rotation(today, department):
    rotation = plan_rotation(first_year=fiscal_year.of(today), years=3, actor=SYSTEM, on=today)
    return [
        *[Page("rotation_list", username) for username in (OFFICE, CLERK)],
        Page("plan_rotation", OFFICE),
        Page("assign_turn", OFFICE, [rotation.pk, department.pk]),
        *[Page(name, OFFICE, [rotation.pk]) for name in ("cancel_rotation", "restore_rotation")],
    ]


def _visit(today, department):
    visit = matter(kind=MatterKind.VISIT, subject="見本：実地調査")
    visits.edit_visit(
        visit, visited_on=today, is_survey=True, is_inspection=True, departments=[department], lock=0, actor=SYSTEM
    )
    finding = visits.add_visit_finding(
        visit, department=department, text="ログを分析していない。", due_on=today, on=today, actor=SYSTEM
    )
    return [
        *[Page(name, OFFICE, [visit.pk]) for name in ("view_commissionmatter", "edit_visit", "add_visit_finding")],
        Page("visit_finding_list", CLERK),
        *[Page(name, CLERK, [finding.pk]) for name in ("view_visitfinding", "improve_visit_finding")],
        Page("edit_visit_finding", OFFICE, [finding.pk]),
    ]


def _contractor(today):
    record = OutsourcingVersion.objects.as_of(today).earliest("pk")
    checks = [{"item": "秘密を保持する", "result": "unmet", "note": "誓約書がない。"}]
    values = {"kind": "report", "on": today, "text": "報告書を確認した。", "checks": checks}
    entry = add_supervision(record, values=values, actor=SYSTEM, upload=picture())
    return [
        Page("supervision", OFFICE, [OUTSOURCING, record.pk]),
        Page("add_supervision", OFFICE, [OUTSOURCING, record.pk], query="?kind=inspection"),
        *[Page(name, OFFICE, [entry.pk]) for name in ("correct_supervision", "attach_supervision_file")],
        Page("remove_supervision_file", OFFICE, [entry.pk, entry.files.get().pk]),
    ]


def _forms(department):
    form = CollectingForm(version=registered_activity(department, name="見本：納付相談"), name="相談票")
    form.save_as(SYSTEM, action="edit_collecting_forms")
    return [Page("collecting_form_list", CLERK), Page("edit_purpose_notice", CLERK, [form.pk])]


def _complaints(today, department):
    row, answered = complaint(department=department), complaint()
    note = complaints.add_complaint_note(row, noted_on=today, text="所管課に確認した。", on=today, actor=SYSTEM)
    complaints.answer_complaint(
        answered, closed_on=today, result="explained", answer="説明した。", on=today, actor=SYSTEM
    )
    steps = ("edit_complaint", "look_at_complainant", "add_complaint_note", "answer_complaint", "cancel_complaint")
    leak, dismissed = complaint(topic="security"), complaint(topic="security")
    complaints.dismiss_complaint_leak(dismissed, reason="誤配ではなかった。", on=today, actor=SYSTEM)
    referral = complaints.refer_complaint(row, department=department, text="案内", due_on=today, on=today, actor=SYSTEM)
    return [
        *[Page(name, CLERK, [referral.pk]) for name in ("view_complaintreferral", "answer_complaint_referral")],
        Page("cancel_complaint_referral", OFFICE, [referral.pk]),
        *[
            Page(name, OFFICE, [leak.pk])
            for name in ("view_complaint", "refer_complaint", "report_complaint_incident", "dismiss_complaint_leak")
        ],
        Page("link_complaint_incident", OFFICE, [leak.pk]),
        Page("undo_leak_dismissal", OFFICE, [dismissed.pk]),
        *[Page(name, OFFICE) for name in ("complaint_list", "receive_complaint")],
        *[Page(name, OFFICE, [row.pk]) for name in ("view_complaint", *steps)],
        Page("view_complaint", "kansa", [row.pk]),
        Page("remove_complaint_note", OFFICE, [row.pk, note.pk]),
        Page("reopen_complaint", OFFICE, [answered.pk]),
    ]
