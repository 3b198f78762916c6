"""Services that write complaints. A complaint's free texts, even reasons, reach the audit trail only encrypted."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from incidents.cases.services.relations import require_linkable
from incidents.cases.services.reporting import report_incident
from incidents.models import Incident
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.links import Link
from nerima_core.history.sealed import STAND_IN
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department, Ward
from oversight.complaints.models import (
    PERSON,
    Complaint,
    ComplaintLook,
    ComplaintNote,
    ComplaintReferral,
    ComplaintStatus,
    Result,
)
from oversight.complaints.names import require_no_complainant_details
from registry.records.surveys.services.campaigns import tell_department

FACTS = ("received_on", "channel", "topic", "department")


@transaction.atomic
def receive_complaint(*, values: Mapping[str, Any], on: date, actor: Actor) -> Complaint:
    """Register a new complaint (苦情の受付) with the next number of its fiscal year.

    The keys of `values` are those in FACTS and PERSON, and `text`. Raises ValidationError.
    """
    rules.require_action(actor, "receive_complaint")
    Ward.objects.select_for_update().first()  # so that two complaints received at once do not get the same number
    facts = {name: values.get(name) for name in FACTS}
    texts = {name: values.get(name, "").strip() for name in (*PERSON, "text")}
    _require_past(on, received_on=values["received_on"])
    year = fiscal_year.of(values["received_on"])
    last = Complaint.objects.filter(fiscal_year=year).aggregate(last=Max("serial"))["last"] or 0
    row = Complaint(**facts, fiscal_year=year, serial=last + 1, key=CaseKey.objects.create(), token=uuid4())
    row.seal(**texts)
    return row.store_as(actor, action="receive_complaint")


@transaction.atomic
def edit_complaint(complaint: Complaint, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor) -> Complaint:
    """Update a complaint's facts and text, keeping its number.

    The keys of `values` are those in FACTS, and `text`. Raises StaleEdit, ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "edit_complaint", ["key"])
    row.check_lock(lock)
    _require_past(on, received_on=values["received_on"])
    if fiscal_year.of(values["received_on"]) != row.fiscal_year:
        words = f"受付番号の年度（{fiscal_year.label(row.fiscal_year)}）の日にしてください。"
        raise ValidationError({"received_on": f"{words}年度が異なる場合は、取り消して改めて受け付けます。"})
    for name in FACTS:
        setattr(row, name, values[name])
    if values["text"].strip() != row.opened("text"):
        row.is_no_leak = False  # the decision that there was no leak was based on the old text
    row.seal(text=values["text"])
    return row.store_as(actor, action="edit_complaint")


@transaction.atomic
def look_at_complainant(complaint: Complaint, *, purpose: str, actor: Actor) -> dict[str, str]:
    """Log the access with its purpose, and return the complainant's decrypted name, address and phone number.

    Raises ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "look_at_complainant", ["key"])
    if not purpose.strip():
        raise ValidationError({"purpose": "目的を入力してください。"})
    require_no_complainant_details(row, "purpose", purpose)
    _log(row, purpose, actor, "look_at_complainant")
    return {name: row.opened(name) for name in PERSON}


def log_reading(complaint: Complaint, *, actor: Actor) -> None:
    """Log that `actor` has viewed the complaint's texts, at most once per day."""
    today = complaint.looks.filter(user=actor.pk, purpose="", looked_at__date=timezone.localdate())
    if not today.exists():
        _log(complaint, "", actor, "read_complaint")


@transaction.atomic
def edit_complainant(complaint: Complaint, *, lock: int, actor: Actor, **person: str) -> Complaint:
    """Update the complainant's name, address and phone number, which are passed unencrypted.

    Raises StaleEdit, ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "edit_complainant", ["key"])
    row.check_lock(lock)
    row.seal(**{name: person[name] for name in PERSON})
    return row.store_as(actor, action="edit_complainant")


@transaction.atomic
def add_complaint_note(complaint: Complaint, *, noted_on: date, text: str, on: date, actor: Actor) -> ComplaintNote:
    """Add a progress note (経過) to the complaint. A duplicate submission returns the existing note.

    Raises ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "add_complaint_note", ["key"])
    _require_past(on, row, noted_on=noted_on)
    same_day = row.notes.filter(noted_on=noted_on, is_removed=False)
    there: ComplaintNote | None = next((one for one in same_day if one.opened("text") == text.strip()), None)
    return there or _note(row, noted_on, text, actor, "add_complaint_note")


@transaction.atomic
def remove_complaint_note(complaint: Complaint, *, note: int, reason: str, on: date, actor: Actor) -> Complaint:
    """Soft-delete the complaint's progress note with the id `note`. Raises DomainError, ReasonRequired."""
    row = lock_and_authorize(complaint, actor, "remove_complaint_note", ["key"])
    found = row.notes.filter(pk=note, is_removed=False).first()
    if found is None:
        raise DomainError("この経過は、取消し済みです。")
    _note_reason(row, reason, on, actor, "remove_complaint_note")
    found.is_removed = True
    found.save_as(actor, action="remove_complaint_note", reason=STAND_IN)
    return row


@transaction.atomic
def answer_complaint(
    complaint: Complaint, *, closed_on: date, result: str, answer: str, on: date, actor: Actor
) -> Complaint:
    """Record the answer to the complainant, close the complaint and notify the departments that it was referred to.

    Raises ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "answer_complaint", ["key"])
    _require_past(on, row, closed_on=closed_on)
    if result != Result.UNANSWERED and not answer.strip():
        raise ValidationError({"answer": "回答の内容を入力してください。"})
    row.status, row.closed_on, row.result = ComplaintStatus.ANSWERED, closed_on, result
    row.seal(answer=answer)
    row.store_as(actor, action="answer_complaint")
    # Link each department to its own referral, because it may not open the complaint.
    text = f"{row}の対応が終了しました。結果：{Result(result).label}"
    standing = row.referrals.filter(is_removed=False).select_related("department").order_by("pk")
    for referral in {one.department_id: one for one in standing}.values():
        tell_department(referral, mailable(text), on, actor, task="complaint_referrals")
    return row


@transaction.atomic
def cancel_complaint(complaint: Complaint, *, reason: str, on: date, actor: Actor) -> Complaint:
    """Cancel a complaint that was entered by mistake. Its number is not reused. Raises ReasonRequired."""
    row = lock_and_authorize(complaint, actor, "cancel_complaint", ["key"])
    _note_reason(row, reason, on, actor, "cancel_complaint")
    row.status, row.closed_on = ComplaintStatus.CANCELLED, on
    return row.store_as(actor, action="cancel_complaint", reason=STAND_IN)


@transaction.atomic
def reopen_complaint(complaint: Complaint, *, reason: str, on: date, actor: Actor) -> Complaint:
    """Reopen an answered or cancelled complaint, keeping any previous answer as a note. Raises ReasonRequired."""
    row = lock_and_authorize(complaint, actor, "reopen_complaint", ["key"])
    _note_reason(row, reason, on, actor, "reopen_complaint")
    if row.status == ComplaintStatus.ANSWERED and row.answer and row.closed_on:
        answer = f"再開前の回答（{row.get_result_display()}）：{row.opened('answer')}"
        _note(row, row.closed_on, answer, actor, "reopen_complaint", STAND_IN)
    row.status, row.closed_on, row.result = ComplaintStatus.OPEN, None, ""
    return row.store_as(actor, action="reopen_complaint", reason=STAND_IN, is_closed_early=False)


@transaction.atomic
def mark_early_closings(*, actor: Actor) -> None:
    """Set `is_closed_early` on the complaints that were answered in release 0.4.0 or earlier.

    They are recognized by their signed history rows, which lack the columns added later.
    """
    signed = Link.objects.filter(table=Complaint.history.model._meta.db_table, content__contains='"is_no_leak":')
    later = Complaint.history.filter(action="answer_complaint", history_id__in=signed.values("row"))
    answered = Complaint.objects.select_for_update().filter(status=ComplaintStatus.ANSWERED, is_closed_early=False)
    for row in answered.exclude(pk__in=later.values("id")):
        row.is_closed_early = True
        row.save_as(actor, action="edit_complaint", reason="以前の版で対応済みであることの記録")


@transaction.atomic
def refer_complaint(
    complaint: Complaint, *, department: Department, text: str, due_on: date, on: date, actor: Actor
) -> ComplaintReferral:
    """Refer the complaint to a department (所管課への照会). A duplicate submission returns the existing referral.

    Raises ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "refer_complaint", ["key"])
    there: ComplaintReferral | None = row.referrals.waiting().filter(department=department).first()
    if there and (there.opened("text"), there.due_on) == (text.strip(), due_on):
        return there
    if there:
        raise ValidationError({"department": "この課には照会中です。変更する場合は、先に取り消してください。"})
    if due_on < on:
        raise ValidationError({"due_on": "回答期限は、本日以降の日にしてください。"})
    require_no_complainant_details(row, "text", text)
    referral = ComplaintReferral(complaint=row, department=department, due_on=due_on)
    referral.seal(text=text)
    return referral.store_as(actor, action="refer_complaint")


@transaction.atomic
def answer_complaint_referral(referral: ComplaintReferral, *, answer: str, on: date, actor: Actor) -> ComplaintReferral:
    """Save the department's answer to a referral, replacing any earlier answer. Raises DomainError, ValidationError."""
    referral = _locked_referral(referral, actor, "answer_complaint_referral")
    if not answer.strip():
        raise ValidationError({"answer": "回答を入力してください。"})
    referral.seal(answer=answer)
    return referral.store_as(actor, action="answer_complaint_referral", answered_on=referral.answered_on or on)


@transaction.atomic
def cancel_complaint_referral(referral: ComplaintReferral, *, reason: str, on: date, actor: Actor) -> ComplaintReferral:
    """Cancel a referral, so that the department cannot read its texts. Raises DomainError, ReasonRequired."""
    referral = _locked_referral(referral, actor, "cancel_complaint_referral")
    _note_reason(referral.complaint, reason, on, actor, "cancel_complaint_referral")
    return referral.store_as(actor, action="cancel_complaint_referral", reason=STAND_IN, is_removed=True)


def _locked_referral(referral: ComplaintReferral, actor: Actor, action: str) -> ComplaintReferral:
    referral = lock_and_authorize(referral, actor, action, ["complaint__key"])
    if referral.is_removed:
        raise DomainError("この照会は、取り消されています。")
    return referral


@transaction.atomic
def report_complaint_incident(complaint: Complaint, *, on: date, actor: Actor, **report: Any) -> Incident:
    """Report a new incident (事故) from the complaint and link the two.

    An incident's texts are not encrypted, so a text with the complainant's name, address or phone number raises
    ValidationError.
    """
    row = lock_and_authorize(complaint, actor, "report_complaint_incident", ["key"])
    if row.active_incident:
        raise DomainError("この苦情は、事故として報告済みです。苦情のページから開いてください。")
    for name, text in report["values"].items():
        if text and isinstance(text, str):
            require_no_complainant_details(row, name, text)
    incident = report_incident(on=on, actor=actor, **report)
    row.store_as(actor, action="report_complaint_incident", incident=incident, is_no_leak=False)
    return incident


@transaction.atomic
def link_complaint_incident(
    complaint: Complaint, *, incident: Incident | None, lock: int, on: date, actor: Actor
) -> Complaint:
    """Link the complaint to an existing incident. None removes the link. Raises StaleEdit, ValidationError."""
    row = lock_and_authorize(complaint, actor, "link_complaint_incident", ["key"])
    row.check_lock(lock)
    require_linkable(incident, actor, on)
    return row.store_as(actor, action="link_complaint_incident", incident=incident, is_no_leak=False)


@transaction.atomic
def dismiss_complaint_leak(complaint: Complaint, *, reason: str, on: date, actor: Actor) -> Complaint:
    """Record that the complaint involves no leak and needs no incident report (報告不要).

    Raises DomainError, ReasonRequired.
    """
    row = lock_and_authorize(complaint, actor, "dismiss_complaint_leak", ["key"])
    if not row.has_open_leak:
        raise DomainError("この苦情は、報告の要否の確認待ちではありません。苦情のページを確認してください。")
    _note_reason(row, reason, on, actor, "dismiss_complaint_leak")
    return row.store_as(actor, action="dismiss_complaint_leak", reason=STAND_IN, is_no_leak=True)


@transaction.atomic
def undo_leak_dismissal(complaint: Complaint, *, reason: str, on: date, actor: Actor) -> Complaint:
    """Undo the decision that the complaint needs no incident report (報告不要). Raises DomainError, ReasonRequired."""
    row = lock_and_authorize(complaint, actor, "undo_leak_dismissal", ["key"])
    if not row.is_no_leak:
        raise DomainError("この苦情は、報告不要とされていません。苦情のページを確認してください。")
    _note_reason(row, reason, on, actor, "undo_leak_dismissal")
    return row.store_as(actor, action="undo_leak_dismissal", reason=STAND_IN, is_no_leak=False)


def _note(row: Complaint, day: date, text: str, actor: Actor, action: str, reason: str = "") -> ComplaintNote:
    note = ComplaintNote(complaint=row, noted_on=day)
    note.seal(text=text)
    return note.store_as(actor, action=action, reason=reason)


def _note_reason(row: Complaint, reason: str, on: date, actor: Actor, action: str) -> None:
    label = rules.RULES[action].label
    if not reason.strip():
        raise ReasonRequired(label)
    _note(row, on, f"{label}：{reason}", actor, action, STAND_IN)


def _log(row: Complaint, purpose: str, actor: Actor, action: str) -> None:
    look = ComplaintLook(complaint=row, user_id=actor.pk, looked_at=timezone.now())
    look.seal(purpose=purpose)
    look.save_as(actor, action=action)


def _require_past(on: date, row: Complaint | None = None, **days: date) -> None:
    """Raise ValidationError if any of `days` is after `on`, or before the complaint `row` was received."""
    for name, day in days.items():
        if day > on:
            raise ValidationError({name: f"本日（{format_date(on)}）までの日にしてください。"})
        if row and day < row.received_on:
            raise ValidationError({name: f"受付日（{format_date(row.received_on)}）以後の日にしてください。"})
