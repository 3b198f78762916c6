"""Services that answer, approve and return self-checks (自己点検), and follow up each unmet (否) item's remedy."""

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files import services as files
from nerima_core.files.forms import Upload
from nerima_core.history import bulk
from nerima_core.history.deputies import with_deputy_note
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import paper_approvals
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role
from nerima_core.organization.paper_approvals import PaperApproval
from oversight.audits.independence import OwnReport, awaits_colleague
from oversight.audits.models import FindingStatus
from oversight.safeguards.models import CheckReply, CheckStatus, Duty, SelfCheck, SelfCheckAnswer, SelfCheckItem
from oversight.safeguards.services.rows import locked, require_open, require_past
from registry.records.surveys.services.campaigns import tell_department

PROOF = "self-check-proof"


class ItemAnswer(NamedTuple):
    """The values that a department enters for one self-check item."""

    reply: str
    measure: str = ""
    due_on: date | None = None


def answers_of(sheet: SelfCheck, today: date) -> list[SelfCheckAnswer]:
    """Return the self-check's stored answers, or before the first save an unsaved answer for each item in force today.

    The first save therefore fixes the list of items.
    """
    stored = list(sheet.answers.select_related("item"))
    return stored or [
        SelfCheckAnswer(sheet=sheet, item=one, text=one.text) for one in SelfCheckItem.objects.as_of(today)
    ]


@transaction.atomic
def answer_self_check(
    sheet: SelfCheck, *, answers: Mapping[int, ItemAnswer], lock: int, actor: Actor, on: date
) -> SelfCheck:
    """Save the self-check's answers, given by item id. They may be incomplete."""
    sheet = _locked(sheet, actor, "answer_self_check")
    sheet.check_lock(lock)
    new, changed = list[SelfCheckAnswer](), list[SelfCheckAnswer]()
    for row in answers_of(sheet, on):
        before = ItemAnswer(row.reply, row.measure, row.due_on)
        said = answers.get(row.item_id, before)
        if row.pk and said == before:
            continue
        row.reply, row.measure, row.due_on = said
        row.clean_fields()
        (changed if row.pk else new).append(row)
    bulk.create_all_as(new, actor, action="answer_self_check")
    bulk.save_all_as(changed, actor, action="answer_self_check")
    return sheet.store_as(actor, action="answer_self_check")


@transaction.atomic
def submit_self_check(sheet: SelfCheck, *, actor: Actor, on: date) -> SelfCheck:
    """Send the self-check to the department head for approval (承認依頼).

    Raises ValidationError, keyed by form field name, if answers are missing.
    """
    sheet = _locked(sheet, actor, "submit_self_check")
    answers, faults = answers_of(sheet, on), {}
    if not answers:
        raise DomainError("自己点検の項目がありません。「マスタ管理」での登録が必要です。")
    for place, row in enumerate(answers, start=1):
        is_unmet = row.reply == CheckReply.UNMET
        if not row.reply:
            faults[f"reply_{row.item_id}"] = f"項目{place}の回答を選択してください。"
        if is_unmet and not row.measure:
            faults[f"measure_{row.item_id}"] = f"「否」とした項目{place}の改善策を入力してください。"
        if is_unmet and (row.due_on is None or (row.due_on < on and not row.status)):
            faults[f"due_{row.item_id}"] = f"「否」とした項目{place}の改善の期限に、本日以後の日を入力してください。"
    if faults:
        raise ValidationError(faults)
    sheet.store_as(actor, action="submit_self_check", status=CheckStatus.AWAITING_HEAD, return_reason="")
    for head in holders([Role.HEAD], on, sheet.department):
        if head != actor:
            tell(head, mailable(f"{sheet}の承認依頼があります。"), sheet.get_absolute_url(), [("self_checks", sheet)])
    return sheet


@transaction.atomic
def approve_self_check(sheet: SelfCheck, *, actor: Actor, on: date, on_paper: PaperApproval | None = None) -> SelfCheck:
    """Approve the self-check, which submits it and opens a follow-up for each unmet (否) answer."""
    sheet = _locked(sheet, actor, "approve_self_check")
    paper = paper_approvals.required_paper_approval(actor, "approve_self_check", sheet, on_paper)
    for row in sheet.answers.filter(reply=CheckReply.UNMET, status=""):
        row.store_as(actor, action="approve_self_check", status=FindingStatus.OPEN)
    # Clear the follow-up of answers that were unmet (否) only before the self-check was returned.
    for row in sheet.answers.exclude(reply=CheckReply.UNMET).exclude(status=""):
        row.store_as(actor, action="approve_self_check", status="", return_reason="", improved_on=None)
    name, _, role = actor.acting_as("approve_self_check")
    values = {
        "status": CheckStatus.SUBMITTED,
        "submitted_on": on,
        "approver": paper.approver if paper else with_deputy_note(name, role)[:100],
    }
    return sheet.store_as(actor, action="approve_self_check", reason=str(paper or ""), **values)


@transaction.atomic
def return_self_check(sheet: SelfCheck, *, reason: str, actor: Actor, on: date) -> SelfCheck:
    """Return the self-check to draft with a reason (差戻し).

    Before the approval, the department itself may do so too.
    """
    sheet = _locked(sheet, actor, "return_self_check")
    values = {"status": CheckStatus.DRAFT, "submitted_on": None, "approver": "", "return_reason": reason}
    return sheet.store_as(actor, action="return_self_check", reason=reason, **values)


def _locked(sheet: SelfCheck, actor: Actor, action: str) -> SelfCheck:
    sheet = locked(sheet, actor, action)
    require_open(sheet.plan, Duty.SELF_CHECK)
    return sheet


@transaction.atomic
def report_remedy(
    row: SelfCheckAnswer,
    *,
    improvement: str,
    improved_on: date,
    proof: Upload | None = None,
    lock: int,
    actor: Actor,
    on: date,
) -> SelfCheckAnswer:
    """Report that an unmet self-check item was remedied (改善の報告).

    Without a new `proof`, the earlier file is kept.
    """
    row = _locked_remedy(row, actor, "report_remedy")
    row.check_lock(lock)
    require_past("improved_on", improved_on, on)
    if proof is not None:
        row.proof = files.store(proof.name, proof.content, actor=actor, purpose=PROOF)
    row.improvement = improvement
    row.improved_on = improved_on
    return row.store_as(actor, action="report_remedy", status=FindingStatus.REPORTED, return_reason="")


@transaction.atomic
def confirm_remedy(row: SelfCheckAnswer, *, actor: Actor) -> SelfCheckAnswer:
    """Confirm the reported remedy of an unmet self-check item (改善の確認).

    Raises OwnReport if the actor reported it and a colleague must confirm it.
    """
    row = _locked_remedy(row, actor, "confirm_remedy")
    if is_own_report(row, actor, timezone.localdate()):
        raise OwnReport
    return row.store_as(actor, action="confirm_remedy", status=FindingStatus.DONE)


def is_own_report(row: SelfCheckAnswer, actor: Actor, on: date) -> bool:
    """Return whether the actor reported the remedy and must leave its confirmation to a colleague in the office."""
    return awaits_colleague(row, actor, "report_remedy", lambda: holders([Role.OFFICE], on))


@transaction.atomic
def return_remedy(row: SelfCheckAnswer, *, reason: str, actor: Actor, on: date) -> SelfCheckAnswer:
    """Send a reported remedy back to the department (差戻し), even if it was already confirmed."""
    values = {"status": FindingStatus.OPEN, "return_reason": reason, "improved_on": None}
    return _locked_remedy(row, actor, "return_remedy").store_as(actor, action="return_remedy", reason=reason, **values)


@transaction.atomic
def move_remedy_due(row: SelfCheckAnswer, *, due_on: date, reason: str, actor: Actor, on: date) -> SelfCheckAnswer:
    """Change the deadline for remedying an unmet self-check item, and notify the department."""
    row = _locked_remedy(row, actor, "move_remedy_due")
    if due_on < on:
        raise ValidationError({"due_on": "改善の期限は、本日以後の日にしてください。"})
    row.store_as(actor, action="move_remedy_due", reason=reason, due_on=due_on)
    words = f"自己点検の改善の期限は、{format_date(due_on)}になりました。"
    tell_department(row, mailable(words), on, actor, task="self_check_remedies")
    return row


def _locked_remedy(row: SelfCheckAnswer, actor: Actor, action: str) -> SelfCheckAnswer:
    row = locked(row, actor, action)
    if row.sheet.status != CheckStatus.SUBMITTED:
        raise DomainError("この自己点検は、差し戻されています。課長の承認の後に操作してください。")
    return row
