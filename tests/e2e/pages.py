"""Every page of the application in a state in which somebody can open it.

The names come from the resolver (tests/web/test_demo_ward_pages.py compares): a new page is opened here or excused
with a reason.
"""

from datetime import date, timedelta
from io import BytesIO

from django.contrib import admin
from django.http import QueryDict
from django.urls import URLPattern, get_resolver, reverse
from django.utils import timezone
from PIL import Image

from nerima_core.administration.master_data.registry import all_masters
from nerima_core.exchange import registers
from nerima_core.exchange.applying import check_run
from nerima_core.exchange.services import begin_import
from nerima_core.files import scanning
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.models import Assignment, Department, OrganizationChange, User
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.saved_lists import save_list
from nerima_core.organization.services import add_department
from nerima_core.organization.staff_moves.plans import StaffMoveLine
from registry.activities.entry_updates import queries
from registry.activities.entry_updates.services import update_entries
from registry.activities.models import ActivityVersion
from registry.activities.scans import SCANS as ACTIVITY_SCANS
from registry.activities.transfers.services import transfer_activity
from registry.activity_filing.cells import AnswerSheet
from registry.file_register.scans import SCANS as FILE_SCANS
from registry.file_register.services.publishing import remove_file_entry
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import transitions
from registry.filing.timeline import Plan
from registry.records.contracts.services.supervision import add_supervision
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.services.completion import complete_record
from registry.records.models import (
    LinkageVersion,
    OutOfPurposeUseVersion,
    OutsourcingVersion,
    Paper,
    PaperAttachment,
    Partner,
    Party,
    Proposal,
    Survey,
)
from registry.records.proposals.services import steps
from registry.records.proposals.services.drafting import remove_record
from registry.records.register.services import record_ends
from registry.records.review.services.inquiries import Participant, answer_inquiry, ask_inquiry
from registry.records.sheets import buffering
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.surveys.services import surveying
from tests.e2e import (
    assessment_pages,
    audit_pages,
    council_pages,
    deciding_pages,
    dispatch_pages,
    disposal_pages,
    letter_pages,
    oversight_pages,
    redaction_pages,
    renewal_pages,
    report_pages,
    request_pages,
    safeguard_pages,
    sign_in_pages,
)
from tests.e2e.drafts import (
    FILLED,
    activity_draft,
    checklist_draft,
    collection_draft,
    person,
    provision_in_force,
    send_to_the_office,
    sheet_draft,
    submitted_use,
    use_draft,
)
from tests.e2e.page import Page
from tests.exchange.conftest import table as register_file
from tests.file_register.factories import awaiting_file, counted, file_draft, published, registered_file, submitted_file
from tests.organization.factories import DepartmentFactory
from tests.organization.moving import preview_and_move
from tests.records.factories import migrated
from tests.registry.answers import return_filing
from tests.registry.factories import abolished_activity, awaiting_activity, registered_activity

EXCUSED = {
    **redaction_pages.EXCUSED,
    "health_live": "a word for machines",
    "health_ready": "a word for machines",
    "metrics": "counts for machines",
    "export_site": "answers a POST and leads to the job",
    "publish_reports": "answers a POST and leads to the report",
    "record_site_upload": "answers a POST and leads to the site's page",
    "adopt_layout": "answers a POST and leads to the list",
    "approve_renewal": "answers a POST and leads to the batch",
    "end_own_letter": "answers a POST and leads to the list",
    "submit_dispatch": "answers a POST and leads to the paper",
    "withdraw_dispatch": "answers a POST and leads to the paper",
    "refresh_dispatch": "answers a POST and leads to the paper",
    "refresh_record": "answers a POST and leads to the record",
    "correct_dispatch": "answers a POST and leads to the new draft",
    "logout": "answers a POST and leads to the sign-in page",
    "account_login": "login under the name by which django-allauth leads there",
    "mfa_authenticate": "open only between the password and the first page: test_second_factor.py",
    "openid_connect_login": "leads to the ward's directory",
    "openid_connect_callback": "leads from the ward's directory to the first page",
    "approve_access_change": "answers a POST and leads to the list",
    "reject_access_change": "answers a POST and leads to the list",
    "view_redaction": "opens to who uploaded the file: test_redaction.py",
    "flatten_copy": "answers a POST and leads to the job",
    "copy_page": "a picture",
    "dismiss_welcome": "answers a POST and leads to the home",
    "end_sessions": "answers a POST and leads to the settings of signing in",
    "occurrence_echo": "a fragment beside the date of an incident",
    "date_echo": "a fragment beside a field; the pages with dates are opened with theirs",
    "menu_counts": "data for a script; what it makes of them: test_menu",
    "form_buffer": "data for a script; what it makes of them: test_buffers",
    "open_sheet": "redirects to its tab of 回答の確認",
    "resume_proposal": "redirects to the first page that has an open question",
    "resume_activity": "redirects to the first page that has an open question",
    "resume_personal_file": "redirects to the first page that has an open question",
    **dict.fromkeys(["discard_buffer_of_activity", "discard_buffer_of_personal_file"], "answer a POST"),
    "return_proposal": "leads to the review",
    "discard_buffer": "answers a POST and leads back to the sheet",
    "remove_record": "answers a POST and leads to the file",
    "print_record": "a PDF",
    "autosave_paper": "a fragment: the sheet of the editor",
    "discard_paper_buffer": "answers a POST and leads back to the editor",
    "close_inquiry": "answers a POST and leads to the thread",
    "remove_paper": "answers a POST and leads to the file",
    "cancel_paper_request": "answers a POST and leads to the file",
    "link_activity": "answers a POST and leads to the file",
    "submit_papers": "answers a POST and leads to the file",
    "print_paper": "a PDF",
    "appeal_report_pdf": "a PDF",
    "answer_check": "answers a POST and leads to the checks",
    "take_back_answer": "answers a POST and leads to the checks",
    "print_checklist": "a PDF",
    "export_paper": "a file for Word",
    "export_filing_word": "a file for Word",
    "export_filing_text": "a text file",
    "complete_activity_transfer": "answers a POST and leads to the business",
    "print_activity": "a PDF",
    "print_file_entry": "a PDF",
    "export_file_entry": "a file for Word",
    "print_activities": "answers a POST with a PDF; its question is opened by test_batch_print.py",
    "print_file_entries": "as print_activities",
    "print_records": "as print_activities",
    "download_file": "a file as it was stored",
    "clear_file": "answers a POST from the file's findings",
    "restart_job": "answers a POST and leads to the job",
    "cancel_job": "answers a POST and leads to the job",
    "operate_on_import": "answers a POST and leads to what the file would do",
    "target_import_columns": "answers a POST and leads to what the file would do",
    "answer_import_question": "answers a POST and leads to what the file would do",
    "correct_import_value": "answers a POST and leads to what the file would do",
    "step_back_import": "answers a POST and leads to what the file would do",
    "check_import": "answers a POST and leads to what the file would do",
    "confirm_import": "answers a POST and leads to what the file has done",
    "cancel_import": "answers a POST and leads to the list",
    "import_errors": "a CSV",
    "blank_table": "an Excel book",
    "read_notice": "answers a POST and leads to what the notice tells of",
    "read_all_notices": "answers a POST and leads to the list",
    "print_survey_sheet": "a PDF",
    "print_statement": "a PDF",
    "export_statement": "a file for Word",
    "print_annual_report": "a PDF",
    "change_evidence": "a zip",
    "record_evidence": "a zip",
    "export_annual_report": "a file for Word",
    "redraft_section": "answers a POST and leads to the statement",
    "print_impact": "a PDF",
    "begin_items": "answers a POST and leads to the running of the meeting",
    "undo_outcome": "tests/councils/test_running_pages.py opens it",
    "refresh_agenda": "answers a POST and leads to the agenda",
    "refresh_minutes": "answers a POST and leads to the minutes",
    "print_convocation": "a PDF",
    "open_meeting": "answers a POST and leads to the running of the meeting",
    "close_meeting": "tests/councils/test_meeting_pages.py opens it",
    "call_members": "answers a POST and leads to the attendance",
    "record_presence": "the attendance's form, refused: tests/councils/test_attendance_pages.py",
    "accept_incident": "answers a POST and leads to the case",
    "move_event": "answers a POST and leads to the timeline",
    "remove_event": "answers a POST and leads to the timeline",
    "own_attachment": "answers a POST and leads to the attachment",
    "remove_office": "answers a POST and leads to the member",
    "remove_chairing": "answers a POST and leads to the attendance",
    "number_file_papers": "answers a POST and leads to the papers",
    "remove_meeting_paper": "answers a POST and leads to the papers",
    "remove_paper_attachment": "answers a POST and leads to the papers",
    "print_meeting_paper": "a PDF",
    "print_packet": "a PDF",
    "meeting_minutes": "leads to the minutes, or to the view 事後",
    "put_on_agenda": "answers a POST and leads to the view 準備",
    "begin_minutes": "answers a POST and leads to the 要録",
    "print_council_letter": "a PDF",
    "export_council_letter": "a file for Word",
    "public_opinion_pdf": "a PDF",
    "print_minutes": "a PDF",
    "export_minutes": "a file for Word",
    "save_minutes": "the 要録's editor, refused: tests/councils/test_minutes_editor.py",
    "record_all_present": "answers a POST and leads to the attendance",
    "record_exception": "the board of the day, refused: tests/councils/test_running_pages.py",
    "send_minutes": "answers a POST and leads to the 要録",
    "publish_yearly_table": "answers a POST and leads to the table",
    "publish_minutes": "answers a POST and leads to the 要録",
    "arrange_agenda": "answers a POST and leads to the board",
    "print_agenda": "a PDF",
    "public_entry_pdf": "a PDF",
    "public_minutes_pdf": "a PDF",
    "public_request_form_pdf": "a PDF",
    "public_request_form_word": "a Word file",
    "print_amendment": "a PDF",
    "enact_amendment": "tests/councils/test_amendments.py opens it",
    "public_entry_json": "JSON, no page",
    "public_register_json": "JSON, no page",
    "public_register_csv": "CSV, no page",
    "public_schema": "JSON, no page",
    "public_feed": "Atom, no page",
    "due_calendar_file": "a file for calendars",
    "save_list": "answers a POST and leads to the list",
    "remove_saved_list": "answers a POST and leads to the list",
    "repeat_request": "answers a POST with the form of receive_request: tests/disclosures/test_receive_page.py",
    "advance_incident": "answers a POST; its form stands on the desk: tests/incidents/test_case_page.py",
    "advance_request": "answers a POST; its form stands on the desk: tests/disclosures/test_case_page.py",
    "answer_first_questions": "answers a POST; its form is that of a new municipality: test_small_town.py",
    "edit_requester": "answers a POST; its form stands on the page of a look: tests/disclosures/test_requester_page.py",
    "edit_complainant": "as edit_requester: tests/complaints/test_complaints.py",
    "identify_person": "answers a POST with the page of the referral: tests/disclosures/test_identify_person.py",
    "remove_clauses": "answers a POST and leads to the editor",
    "print_erasure": "a PDF",
    "print_cost_notice": "a PDF",
    "print_receipt": "a PDF",
    "refresh_disposal": "answers a POST and leads to the list",
    "print_disposal": "a PDF",
    "print_incident_year": "a PDF",
    "export_incident_year": "a file for Word",
    "public_incident_year_pdf": "a PDF",
    "public_report_pdf": "a PDF",
    "public_report_csv": "CSV, no page",
    "public_report_json": "JSON, no page",
    "public_incident_year_csv": "CSV, no page",
    "public_incident_year_json": "JSON, no page",
    "redraft_letter": "answers a POST and leads to the new letter",
    "print_enclosure": "a PDF",
    "export_letter": "a file for Word",
    "export_blank_request_form": "a file for Word",
    "drop_letter": "answers a POST and leads to the letter",
    "print_letter": "a PDF",
    "print_address": "a PDF",
    "print_request_form": "a PDF",
    "print_designations": "a PDF",
    "print_safeguard_evidence": "a PDF",
    "submit_self_check": "answers a POST and leads to the self-check",
    "approve_self_check": "answers a POST and leads to the self-check",
    "confirm_remedy": "answers a POST and leads to the answer",
    "blank_request_form": "a PDF",
    "print_blank_form": "a PDF",
    "remove_auditor": "answers a POST and leads to the audit",
    "settle_audit": "answers a POST and leads to the audit",
    "confirm_improvement": "answers a POST and leads to the finding",
    "public_assessment_file": "a PDF or a workbook",
    "print_audit": "a PDF",
    "print_improvement": "a PDF",
    "print_audit_paper": "a PDF",
    "check_trail": "answers a POST and leads to the list",
}


def names_of_the_resolver():
    """The URL names of the application, without the admin's."""
    return {pattern.name for pattern in _patterns(get_resolver().url_patterns)}


def _patterns(entries):
    for entry in entries:
        if isinstance(entry, URLPattern):
            yield entry
        elif entry.namespace is None:
            yield from _patterns(entry.url_patterns)


def everything():
    """All pages of the application; what they need is written first."""
    return [page for part in PARTS for page in part()]


def frame():
    """Sign-in, first pages, password, lists."""
    kept = {"path": reverse("activity_list"), "query": "q=税", "name": "税の業務"}
    save_list(User.objects.get(username="kokai-tanto"), **kept)
    lists = ["activity_list", "proposal_list", *(kind.list_page for kind in KINDS.values()), "partner_list"]
    return [
        Page("login", ""),
        Page("home", "kokai-tanto"),
        Page("home", "kansa"),
        Page("home", "kokai-tanto", query="?source=to_accept"),
        Page("search", "kansa"),
        Page("search", "kokai-tanto", query="?q=記録票"),
        Page("search", "shuno-tanto", query="?q=業務 課"),
        Page("search", "shuno-tanto", query="?q=該当しないことば"),
        Page("password_change", "shuno-tanto"),
        Page("password_change_done", "shuno-tanto"),
        *[Page(name, "kokai-tanto") for name in lists],
        Page("activity_list", "kokai-tanto", query="?q=税"),
        Page("registration_status", "kansa"),
        Page("linkage_list", "kansa", query="?as_of=H1.1.7"),
        Page("first_steps", "kanri"),
        Page("starting_choices", "kanri"),
        Page("system_state", "kanri"),
        Page("work_queue", "kanri"),
        Page("manual", "shuno-tanto"),
        Page("manual_task", "shuno-tanto", ["proposal-list"]),
        Page("manual_task", "shuno-tanto", ["clerk-day"]),
        Page("permission_table", "shuno-tanto"),
        *[Page("due_calendar", name) for name in ("kokai-tanto", "shuno-tanto", "kansa")],
        Page("due_calendar", "kokai-tanto", query="?month=2022-03&day=2022-03-31"),
        Page("flow_map", "shuno-tanto", query="?as_of=R4.3.31"),
        Page("flow_map", "kokai-tanto", query="?as_of=R4.3.31&view=picture"),
        Page("out_of_purpose_list", "kansa", query="?as_of=R3.12.1"),
        Page("proposal_list", "shuno-tanto", query="?status=accepted"),
    ]


def organization():
    """組織と担当: read by the office, changed by the administrator."""
    collection = Department.objects.get(name="収納課")
    head = Assignment.objects.get(user__username="shuno-kacho")
    return [
        *[Page(name, username) for name in ("department_list", "people_list") for username in ("kokai-tanto", "kanri")],
        Page("view_department", "kokai-tanto", [collection.pk]),
        Page("reorganize", "kanri", query=f"?before={collection.pk}"),
        Page("issue_first_passwords", "kanri"),
        Page("hand_over", "kanri", query=f"?user={head.user_id}"),
        Page("move_staff", "kanri"),
        *[Page(change.cancel_action, "kanri", [change.pk]) for change in coming_changes(collection, head.user)],
        Page("stand_in", "kanri", query=f"?charge={head.pk}"),
        *[Page(name, "kokai-tanto") for name in ("layout_list", "adopt_all_layouts", "create_own_letter")],
        *[Page("edit_layout", "kokai-tanto", [code]) for code in ("letter-extension", "linkage-record")],
        Page("undo_adoption", "kokai-tanto", ["letter-extension"]),
    ]


def coming_changes(beside, user):
    """A reorganisation and a table of moves that can be cancelled, and change nothing for years."""
    if not OrganizationChange.objects.pending(date(2098, 4, 1)).exists():
        entered = {"on": date(2099, 4, 1), "actor": SYSTEM, "reason": "見本"}
        old = add_department(
            actor=SYSTEM, kind="section", name="見本課", parent=beside.parent, valid_from=date(2098, 4, 1)
        )
        (new,) = reorganize([old], [NewDepartment("見本第二課", beside.parent)], **entered)
        preview_and_move([StaffMoveLine(user, new, "head", keeps=True)], **entered)
    return OrganizationChange.objects.pending(date(2098, 4, 1))


def scanned(scans, version):
    """A scan that hangs on this version."""
    out = BytesIO()
    Image.new("L", (60, 80), "white").save(out, "PNG")
    sent = {"name": "登録票の写し.png", "content": out.getvalue(), "title": ""}
    return scanning.attach(scans, version, **sent, actor=person("kokai-tanto")).pk


def commented(submitted, code):
    """Return the pages of a filing that came back with a comment on a text and one on its items."""
    comments = [(line, "見本のコメント") for line in AnswerSheet(submitted).lines if line.key in ("purpose", "items")]
    return_filing(submitted, reason="", comments=comments, actor=person("kokai-tanto"))
    return [
        Page(f"submit_{code}", "shuno-tanto", [submitted.pk]),
        Page(f"edit_cell_of_{code}", "shuno-tanto", [submitted.pk, "items"]),
        Page(f"reply_on_{code}", "shuno-tanto", [submitted.pk, submitted.comments.get(cell="items").pk]),
    ]


def activities():
    """業務登録, with its steps."""
    registered = ActivityVersion.objects.get(name="特別区民税・都民税に関する業務")
    draft, sent = activity_draft("滞納整理に関する業務"), activity_draft("納付相談に関する業務", "submitted")
    ended = abolished_activity(registered.department, name="見本の廃止した業務")
    awaiting = awaiting_activity(registered.department, name="見本の承認待ちの業務")
    moved = registered_activity(registered.department, name="見本の移管した業務")
    transfer = transfer_activity(
        moved,
        department=person("hoiku-tanto").assignments.first().department,
        on=timezone.localdate(),
        reason="見本",
        actor=SYSTEM,
    )
    (left,) = migrated(
        LINKAGE, department=ended.department, business=ActivityReference(ended.activity_id, ended.name)
    ).records()
    withdrawn = transitions.withdraw(activity_draft("還付に関する業務", "submitted"), reason="見本", actor=SYSTEM)
    corrections = ["correct_activity", "correct_collecting_forms", "correct_activity_day", "undo_activity_registration"]
    return [
        *[Page(name, "kokai-tanto", [registered.pk]) for name in [*corrections, "transfer_activity"]],
        *[Page(name, "kokai-tanto", [ended.pk]) for name in ["correct_activity_abolition", "undo_activity_abolition"]],
        Page("undo_activity_withdrawal", "kokai-tanto", [withdrawn.pk]),
        Page("misfit_list", "kokai-tanto"),
        Page("view_linkageversion", "kokai-tanto", [left.pk]),
        *[Page(name, "kokai-tanto", ["abolished-linkage", left.pk]) for name in ["dismiss_misfit", "undo_dismissal"]],
        Page("view_activity", "kokai-tanto", [moved.activity_id]),
        Page("undo_activity_transfer", "kokai-tanto", [moved.activity_id, transfer.pk]),
        Page("create_activity", "shuno-tanto"),
        Page("view_activity", "kokai-tanto", [registered.activity_id]),
        Page("activity_history", "kansa", [registered.activity_id]),
        Page("answer_activity", "shuno-tanto", [draft.pk]),
        Page("choose_change", "shuno-tanto"),
        Page("submit_activity", "shuno-tanto", [draft.pk]),
        Page("approve_activity", "shuno-kacho", [awaiting.pk]),
        Page("number_activity", "kokai-tanto", [moved.pk]),
        Page("request_activity_abolition", "shuno-tanto", [registered.pk]),
        Page("register_activity", "kokai-tanto", [sent.pk]),
        Page("review_activity", "kokai-tanto", [sent.pk], query="?cell=keeping"),
        Page("withdraw_activity", "shuno-tanto", [draft.pk]),
        Page("revise_activity", "shuno-tanto", [registered.pk]),
        Page("revise_activity", "shuno-tanto", [registered.pk], query="?cell=items"),
        *commented(activity_draft("見本の差し戻された業務", "submitted"), "activity"),
        Page("edit_collecting_forms", "shuno-tanto", [draft.pk]),
        Page("abolish_activity", "kokai-tanto", [registered.pk]),
        Page("view_impact", "kansa", ["activity", registered.activity_id]),
        Page("view_impact", "shuno-tanto", ["department", registered.department_id], query="?as_of=R4.6.30"),
        Page("attach_activity_scan", "shuno-tanto", [draft.pk]),
        Page("remove_activity_scan", "kokai-tanto", [scanned(ACTIVITY_SCANS, registered)]),
    ]


def files():
    """個人情報ファイル, with its counts, its steps and its place in the public register."""
    collection = Department.objects.get(name="収納課")
    draft, sent = file_draft(collection), submitted_file(collection)
    held = counted(registered_file(collection), "1,200人")
    out = counted(registered_file(collection), "1,500人")
    published(out)
    withdrawn = transitions.withdraw(submitted_file(collection), reason="見本", actor=SYSTEM)
    corrections = [
        "correct_personal_file", "correct_file_day", "undo_file_registration", "correct_file_abolition",
        "undo_file_abolition",
    ]  # fmt: skip
    of_the_file = ["view_personalfile", "personal_file_history", "count_personal_file", "publish_file_entry"]
    return [
        Page("personal_file_list", "kansa"),
        Page("undo_file_withdrawal", "kokai-tanto", [withdrawn.pk]),
        Page("create_personal_file", "shuno-tanto"),
        Page("publish_migrated_files", "kokai-tanto"),
        *[Page(name, "kokai-tanto", [held.file_id]) for name in of_the_file],
        Page("view_impact", "shuno-tanto", ["file", held.file_id]),
        Page("correct_file_count", "kokai-tanto", [held.file_id, held.file.counts.get().pk]),
        Page("correct_file_entry", "kokai-tanto", [out.file_id]),
        Page("remove_file_entry", "kokai-tanto", [out.file_id]),
        Page("correct_entry_days", "kokai-tanto", [out.file_id, out.file.public_entries.get().pk]),
        Page("answer_personal_file", "shuno-tanto", [draft.pk]),
        Page("submit_personal_file", "shuno-tanto", [draft.pk]),
        Page("approve_personal_file", "shuno-kacho", [awaiting_file(collection).pk]),
        Page("link_file_activity", "kokai-tanto", [held.pk]),
        Page("request_file_abolition", "shuno-tanto", [held.pk]),
        Page("register_personal_file", "kokai-tanto", [sent.pk]),
        Page("review_personal_file", "kokai-tanto", [sent.pk], query="?cell=purpose"),
        Page("withdraw_personal_file", "kokai-tanto", [sent.pk]),
        Page("revise_personal_file", "shuno-tanto", [held.pk]),
        Page("revise_personal_file", "shuno-tanto", [held.pk], query="?cell=items"),
        *commented(submitted_file(collection), "personal_file"),
        Page("abolish_personal_file", "kokai-tanto", [held.pk]),
        *[Page(name, "kokai-tanto", [held.pk]) for name in corrections],
        Page("attach_file_scan", "kokai-tanto", [held.pk]),
        Page("remove_file_scan", "kokai-tanto", [scanned(FILE_SCANS, held)]),
        Page("rename_file_section", "kokai-tanto", [held.pk]),
    ]


def entry_updates():
    """A title that is edited in place: one activity has taken it, and one waits."""
    department = DepartmentFactory(name="見本の一括課", parent=Department.objects.get(name="収納課").parent)
    for name in ("見本の給付に関する業務", "見本の相談に関する業務"):
        registered_activity(department, name=name, responsible=department.head_title)
    department.store_as(SYSTEM, action="edit_organization", head_title="見本の担当課長")
    today = timezone.localdate()
    cause, entries = queries.find_cause(queries.waiting(today), "organization")
    done = update_entries(cause=cause.key, chosen=[entries[-1].key], on=today, reason="見本", actor=SYSTEM)
    return [
        Page("entry_update_list", "kokai-tanto"),
        Page("update_entries", "kokai-tanto"),
        Page("undo_entry_update", "kokai-tanto", [done.pk]),
    ]


def plan_changes():
    """A start that is to come, and a request to move one in each of its states."""
    department, soon = Department.objects.get(name="収納課"), timezone.localdate() + timedelta(days=30)
    clerk, found = User.objects.get(username="shuno-tanto"), []
    coming, *others = (registered_activity(department, soon, name=f"見本の予定の業務{number}") for number in range(4))
    for version in others:
        found.append(
            plans.submit_plan_change(
                Plan(version, soon), on=soon + timedelta(days=9), chosen=[], reason="見本", actor=clerk
            )
        )
    found[0].store_as(SYSTEM, action="submit_plan_change", reason="見本", status="awaiting_head")
    for change in found[1:]:
        change.store_as(SYSTEM, action="approve_plan_change", status="submitted")
    plans.accept_plan_change(found[2], actor=SYSTEM)
    return [
        Page("submit_plan_change", "shuno-tanto", ["activity", coming.pk, "start"]),
        *(Page(name, "shuno-kacho", [found[0].pk]) for name in ("view_planchange", "approve_plan_change")),
        *(Page(name, "kokai-tanto", [found[1].pk]) for name in ("accept_plan_change", "withdraw_plan_change")),
        Page("undo_plan_change", "kokai-tanto", [found[2].pk]),
    ]


def drafts():
    """A draft, its sheets and its questions."""
    draft = collection_draft(["軽自動車税に関する業務"])
    of_the_file = ["view_proposal", "edit_proposal", "add_record", "request_approval", "withdraw_proposal"]
    of_the_file += ["proposal_checks"]
    unsaved = sheet_draft(LINKAGE)
    buffering.keep(person("shuno-tanto"), unsaved, QueryDict("purpose=見本"), names=["purpose"], at=timezone.now())
    removed = remove_record(sheet_draft(LINKAGE), actor=person("shuno-tanto"))
    return [
        Page("undo_record_removal", "shuno-tanto", [LINKAGE, removed.pk]),
        Page("home", "shuno-tanto"),
        Page("create_proposal", "shuno-tanto"),
        Page("find_procedures", "shuno-tanto"),
        *[Page(name, "shuno-tanto", [draft.proposal_id]) for name in of_the_file],
        Page("submit_proposal", "shuno-kacho", [draft.proposal_id]),
        Page("answer_cell", "shuno-tanto", [LINKAGE, draft.pk], query="?cell=items"),
        Page("answer_comments", "shuno-tanto", [draft.proposal_id]),
        Page("answer_questions", "shuno-tanto", [LINKAGE, draft.pk]),
        Page("attach_clauses", "shuno-tanto", [LINKAGE, draft.pk]),
        Page("request_approval", "shien-tanto", [use_draft().proposal_id]),
        *[
            Page("request_approval", "shuno-tanto", [sheet_draft(kind).proposal_id])
            for kind in (OUTSOURCING, PROVISION)
        ],
        Page("request_approval", "shuno-tanto", [unsaved.proposal_id]),
    ]


def papers():
    """資料 of a draft, with what belongs to it; an attachment that a decided file shares with another."""
    draft = Paper.objects.get(proposal__status="draft", layout_code="paper-linkage")
    attached = draft.attachments.in_use().first()
    shared = PaperAttachment.objects.in_use().filter(is_omitted=True).first()
    listed = checklist_draft()
    decided = Paper.objects.filter(proposal__status__in=["decided", "reported", "notified"]).first()
    return [
        Page("create_paper", "koseki-tanto", [draft.proposal_id]),
        Page("edit_paper", "koseki-tanto", [draft.pk]),
        Page("attach_policies", "koseki-tanto", [draft.pk]),
        Page("proposal_checks", "koseki-tanto", [draft.proposal_id]),
        Page("correct_paper", "kokai-tanto", [decided.pk]),
        Page("edit_attachment", "koseki-tanto", [attached.attachment_id]),
        Page("view_paper", "zeimu-kacho", [shared.paper_id]),
        Page("view_attachment", "zeimu-tanto", [shared.attachment_id]),
        Page("edit_paper", "shuno-tanto", [listed.paper_id]),
        Page("view_checklist", "shuno-tanto", [listed.pk]),
        Page("edit_checklist", "shuno-tanto", [listed.pk]),
    ]


def on_the_way():
    """Files that wait for a head, for the office, for a providing department."""
    waiting = collection_draft(["国民健康保険に関する業務"], **FILLED)
    steps.request_approval(waiting.proposal, actor=person("shuno-tanto"))
    sent = collection_draft(["特別区民税・都民税に関する業務"], **FILLED)
    send_to_the_office(sent)
    use = submitted_use()
    return [
        Page("approve_proposal", "shuno-kacho", [waiting.proposal_id]),
        Page("review_proposal", "kokai-tanto", [sent.proposal_id], query="?cell=purpose"),
        Page("accept_proposal", "kokai-tanto", [sent.proposal_id]),
        Page("proposal_checks", "kokai-tanto", [sent.proposal_id]),
        Page("home", "chugaku-tanto"),
        Page("view_proposal", "chugaku-tanto", [use.proposal_id]),
        Page("confirm_provision", "chugaku-tanto", [use.pk]),
        Page("object_to_provision", "chugaku-tanto", [use.pk]),
        Page("undo_provider_answer", "chugaku-tanto", [use.pk]),
        Page("explain_late_filing", "shuno-tanto", [sent.proposal_id]),
    ]


def asked():
    """照会: a question on a file at the office, and its thread."""
    record = collection_draft(["特別区民税・都民税に関する業務"], **FILLED)
    send_to_the_office(record)
    sent = Proposal.objects.get(pk=record.proposal_id)
    department, it = Participant(Party.DEPARTMENT), Participant(Party.IT)
    question = {"text": "送受信の回線は、どの区間が専用ですか。", "actor": person("kokai-tanto")}
    thread = ask_inquiry(sent, asked=department, **question)
    to_it = ask_inquiry(sent, asked=it, **question)
    clerk = sent.department.assignments.filter(role="clerk").first().user
    done = answer_inquiry(
        ask_inquiry(sent, asked=department, **question),
        text="庁内の区間です。", actor=clerk,
    )  # fmt: skip
    return [
        Page("ask_inquiry", "kokai-tanto", [sent.pk]),
        Page("start_registration", clerk.username, [sent.pk]),
        Page("number_proposal", "kokai-tanto", [sent.pk]),
        Page("filing_text", "kansa", [sent.pk]),
        Page("view_inquiry", clerk.username, [thread.pk]),
        Page("answer_inquiry", clerk.username, [thread.pk]),
        Page("view_inquiry", "kansa", [to_it.pk]),
        *[Page(name, "kokai-tanto", [done.pk]) for name in ("ask_again", "reopen_inquiry")],
        Page("view_proposal", "kokai-tanto", [sent.pk]),
    ]


def partners():
    """相手方の台帳 and 事前一括承認基準."""
    partner = Partner.objects.first()
    return [
        Page("create_partner", "shuno-tanto"),
        Page("view_partner", "kansa", [partner.pk]),
        Page("edit_partner", "kokai-tanto", [partner.pk]),
        Page("strike_out_partner", "shuno-tanto", [partner.pk]),
        Page("succeed_partner", "kokai-tanto", [partner.pk]),
        *[Page(name, "kokai-tanto", [partner.pk]) for name in ("undo_partner_succession", "undo_partner_rename")],
        Page("criterion_list", "kansa", query="?as_of=R4.1.24"),
        Page("criterion_list", "shuno-tanto"),
    ]


def migrations():
    """Records of the former register: typed in, listed, completed."""
    kind = KINDS["outsourcing"]
    record = migrated(kind, department=Department.objects.get(name="収納課")).records()[0]
    complete_record(record, values={"items": "氏名、住所"}, lock=record.lock, actor=person("shuno-tanto"))
    return [
        Page("undo_completion", "shuno-tanto", [kind, record.pk]),
        Page("undo_migration", "kokai-tanto", [kind, record.pk]),
        Page("migrate_record", "kokai-tanto", [kind]),
        Page("incomplete_record_list", "shuno-tanto"),
        Page("complete_record", "shuno-tanto", [kind, record.pk]),
    ]


def in_force():
    """Accepted and decided files, records in force, what may follow them."""
    decided = LinkageVersion.objects.get(status="decided")
    use = OutOfPurposeUseVersion.objects.filter(status="accepted", valid_to__isnull=True).get()
    consulted = Proposal.objects.filter(status="accepted", linkageversions__isnull=False).first()
    outsourced = OutsourcingVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    return [
        Page("view_proposal", "kansa", [consulted.pk]),
        Page("proposal_history", "kansa", [consulted.pk]),
        Page("decide_proposal", "kokai-tanto", [consulted.pk]),
        *[Page(name, "shingikai", [consulted.pk]) for name in ("request_paper", "supplement_paper")],
        Page("reject_proposal", "kokai-tanto", [consulted.pk]),
        Page("undo_decision", "kokai-tanto", [decided.proposal_id]),
        Page("report_proposal", "kokai-tanto", [use.proposal_id]),
        Page("view_linkageversion", "kansa", [decided.pk]),
        Page("view_partner_name", "shuno-tanto", ["見本の再委託先"]),
        Page("view_outofpurposeuseversion", "shingikai", [use.pk]),
        Page("view_outsourcingversion", "kansa", [OutsourcingVersion.objects.latest("pk").pk]),
        Page("view_provisionversion", "kansa", [provision_in_force().pk]),
        *[Page("revise_record", "hoiku-tanto", [LINKAGE, decided.pk], query=query) for query in ("", "?cell=items")],
        Page("correct_record", "kokai-tanto", [LINKAGE, decided.pk]),
        *supervised(decided),
        Page("confirm_data_categories", "kokai-tanto", [OUTSOURCING, outsourced.pk]),
        Page("record_contract", "kokai-tanto", [OUTSOURCING, outsourced.pk]),
        Page("undo_contract", "kokai-tanto", [OUTSOURCING, outsourced.pk]),
        Page("answer_ending", "hoiku-tanto", [LINKAGE, decided.pk]),
        Page("undo_ending_answer", "hoiku-tanto", [LINKAGE, decided.pk]),
        *[Page(name, "kokai-tanto", [use.pk]) for name in ("withdraw_consent", "undo_consent_withdrawal")],
        Page("correct_record", "kokai-tanto", [OUT_OF_PURPOSE, use.pk]),
    ]


def supervised(record):
    """監督の記録 of a linkage in force."""
    values = {"kind": "log_check", "on": timezone.localdate(), "by_whom": "係長", "text": "不審な操作はない。"}
    entry = add_supervision(record, values=values, actor=SYSTEM)
    return [
        Page("supervision", "kansa", [LINKAGE, record.pk]),
        Page("supervision", "kokai-tanto", [LINKAGE, record.pk]),
        Page("add_supervision", "hoiku-tanto", [LINKAGE, record.pk]),
        Page("correct_supervision", "hoiku-tanto", [entry.pk]),
        Page("supervision_list", "kokai-tanto"),
        Page("inspection_list", "kokai-tanto"),
    ]


def endings():
    """終了: what follows on a record in force."""
    decided = LinkageVersion.objects.get(status="decided")
    clerk, business = person("hoiku-tanto"), decided.activity.versions.get(valid_from__isnull=False)
    filed = record_ends.end_record(decided, title="終了", ends_on=date(2099, 3, 31), reason="委託の終了", actor=clerk)
    (end,) = filed.records()
    return [
        Page("end_record", "hoiku-tanto", [LINKAGE, decided.pk]),
        Page("edit_end", "hoiku-tanto", [LINKAGE, end.pk]),
        Page("view_proposal", "hoiku-tanto", [filed.pk]),
        Page("end_activity_records", "kokai-tanto", [business.pk]),
    ]


def surveys():
    """状況調査: one that is over and one under way, at the office and in a department."""
    past, day = Survey.objects.get(), timezone.localdate()
    under_way = surveying.open_survey(year=2022, due_on=day, actor=SYSTEM, on=day)
    sheet, answered = under_way.sheets.get(), past.sheets.get(department__name="健康推進課")
    of_the_survey = ["view_survey", "refresh_survey", "remind_survey", "close_survey", "move_survey_due"]
    return [
        Page("survey_list", "kokai-tanto"),
        Page("open_survey", "kokai-tanto"),
        Page("view_survey", "kansa", [past.pk]),
        Page("survey_row_list", "kokai-tanto", [past.pk]),
        Page("reopen_survey", "kokai-tanto", [past.pk]),
        *[Page(name, "kokai-tanto", [under_way.pk]) for name in of_the_survey],
        Page("survey_sheet_list", "suishin-tanto"),
        Page("view_surveysheet", "suishin-tanto", [sheet.pk]),
        Page("answer_survey", "suishin-tanto", [sheet.pk]),
        Page("submit_survey", "suishin-tanto", [sheet.pk]),
        Page("view_surveysheet", "kokai-tanto", [answered.pk]),
        Page("return_survey", "kokai-tanto", [answered.pk]),
    ]


def imports():
    """取込み: the upload, a file with errors, one that may come in, one that cannot be read."""
    office = person("kokai-tanto")
    right, wrong = ("1309-01", "新しい業務", "収納課", "R3.4.1"), ("1309-02", "別の業務", "収能課", "R3.2.30")
    tables = [
        register_file(right),
        register_file(right, wrong),
        register_file(right[:2], header=["業務登録番号", "業務の名称"]),
        register_file((*right, "控え"), header=["業務登録番号", "業務の名称", "所管課", "登録年月日", "メモ"]),
    ]
    runs = [begin_import(registers.get("registry"), name="台帳.csv", content=each, actor=office) for each in tables]
    for run in runs:
        check_run(run, actor=office, today=timezone.localdate())
    return [
        Page("import_list", "kokai-tanto"),
        *[Page("import_register", "kokai-tanto", [code]) for code in ("registry", "incidents")],
        *[Page("import_register", "kanri", [code]) for code in ("files", "departments", "users")],
        *[Page("view_import", "kokai-tanto", [run.pk]) for run in runs],
        Page("import_columns", "kokai-tanto", [runs[2].pk]),
        Page("import_values", "kokai-tanto", [runs[1].pk]),
    ]


def notices():
    """処理の状況 and お知らせ."""
    clerk = person("shuno-tanto")
    waiting = Job.objects.create(owner=clerk, kind="trial", title="業務登録の取込み")
    ended = Job.objects.create(
        owner=clerk, kind="trial", title="業務登録票の印刷", state="done", done=2, total=2, finished_at=timezone.now(),
        failures=[{"item": "0119-01", "reason": "様式の版がありません"}], result_url="/", message="1件を印刷しました。",
    )  # fmt: skip
    tell(clerk, "「業務登録票の印刷」が完了しました。", reverse("view_job", args=[ended.pk]))
    return [
        *[Page(name, "shuno-tanto") for name in ("job_list", "notice_list", "choose_mail", "check_redaction")],
        *[Page("view_job", "shuno-tanto", [job.pk]) for job in (waiting, ended)],
    ]


def masters():
    """The index, and all pages of the masters whose forms differ in kind; tests/administration opens every master."""
    found = [Page("master_list", "kanri"), Page("closed_day_list", "kanri"), Page("choose_modules", "kanri")]
    for code in ("municipality", "users", "assignments", "term-policies", "publication-policies"):
        master = all_masters()[code]
        of_a_row = ["view_master", "edit_master", *(["end_master"] if master.is_endable else [])]
        found += [Page(name, "kanri", [code]) for name in ("master_rows", "create_master")]
        found += [Page(name, "kanri", [code, master.model.objects.last().pk]) for name in of_a_row]
    found += [Page("change_master", "kanri", [code]) for code in ("file-policies", "publication-policies")]
    return found


def of_the_admin():
    """The admin's first page, and list, entry form and history of each table that it shows."""
    found = [Page("admin:index", "kanri")]
    for model, table in admin.site._registry.items():
        name = f"admin:{model._meta.app_label}_{model._meta.model_name}"
        # Files and surveys are no business of the administrator.
        reader = "kanri" if rules.may(person("kanri"), table.view_action) else "kokai-tanto"
        found.append(Page(f"{name}_changelist", reader))
        if model._meta.model_name == "phrase":  # the masters that can be imported share this page
            found.append(Page(f"{name}_import", reader))
        rows = model.objects.all()
        if table.view_action != "admin":
            rows = rules.permitted(rows, person(reader), table.view_action)
        if rows.exists():
            # Only a history with changes has long cells.
            changed = rows.filter(pk__in=model.history.filter(history_type="~").values("id"))
            row = changed.first() or rows.first()
            found += [Page(f"{name}_{page}", reader, [row.pk]) for page in ("change", "history")]
    return found


def published_registers():
    """The pages for everybody: lists, an entry of each kind, one that was removed, search."""
    collection = Department.objects.get(name="収納課")
    entry = published(registered_file(collection))
    removed = published(registered_file(collection, name="消除したファイル"))
    remove_file_entry(removed.file, on=removed.published_on, reason="保有をやめた", actor=SYSTEM)
    activity = ActivityVersion.objects.get(name="特別区民税・都民税に関する業務").activity
    return [
        Page("public_front", ""),
        Page("public_open_data", ""),
        Page("public_request_guide", ""),
        Page("public_search", ""),
        Page("public_search", "", query="?q=税"),
        *[Page("public_register", "", [code]) for code in ("files", "ordinance-files", "activities")],
        Page("public_register", "", ["files"], query="?as_of=きのう&organ=区長"),
        Page("public_entry", "", ["files", entry.file.token]),
        Page("public_entry", "", ["files", removed.file.token]),
        Page("public_entry", "kokai-tanto", ["activities", activity.token]),
    ]


PARTS = [
    frame,
    organization,
    masters,
    activities,
    files,
    entry_updates,
    plan_changes,
    drafts,
    papers,
    on_the_way,
    asked,
    partners,
    migrations,
    in_force,
    endings,
    renewal_pages.renewals,
    surveys,
    imports,
    notices,
    published_registers,
    council_pages.council,
    council_pages.minutes,
    council_pages.letters,
    council_pages.incidents,
    request_pages.requests,
    deciding_pages.deciding,
    letter_pages.letters,
    redaction_pages.redaction,
    assessment_pages.assessments,
    report_pages.reports,
    oversight_pages.oversight,
    sign_in_pages.sign_in,
    audit_pages.audits,
    audit_pages.trail_checks,
    audit_pages.trainings,
    audit_pages.changes,
    safeguard_pages.safeguards,
    disposal_pages.disposals,
    dispatch_pages.dispatches,
]
