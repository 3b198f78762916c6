"""要対応事項: noted from what was said, answered by the department, told to the council."""

from datetime import date, timedelta
from typing import Any
from uuid import uuid4

from django.db import transaction
from django.utils import timezone
from django.utils.text import Truncator

from councils.letters.letter_texts import departments_of, with_plain_breaks
from councils.meetings import notifications
from councils.models import AgendaItem, CouncilLetter, FollowUp, FollowUpKind, FollowUpStatus, Meeting, Utterance
from nerima_core.common.validators import MAX_REASON
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize

_RELATED = ["meeting__body", "department", "utterance"]


class ToldTooEarly(DomainError):
    """前の会議での報告."""

    def __init__(self, follow_up: FollowUp) -> None:
        day = format_date(follow_up.meeting.held_on)
        super().__init__(f"報告した会議は、この事項が提起された会議（{day}）より後の会議を選択してください。")


def values_from(opinion: CouncilLetter) -> dict[str, Any]:
    """Return what a 答申書 asks for, and of which 課 where only one presented its item."""
    departments = departments_of(opinion.item)
    task = "\n".join(filter(None, [opinion.conditions, opinion.opinion]))
    return {
        "kind": FollowUpKind.CONDITION,
        "task": Truncator(task).chars(MAX_REASON),
        "department": departments[0] if len(departments) == 1 else None,
        "due_on": _eve_of_first_day(opinion.item),
    }


def _eve_of_first_day(item: AgendaItem) -> date | None:
    """Return the day by which a condition is due: that before the item's records begin, if it follows the meeting."""
    records = item.proposal.records() if item.proposal else []
    eves = (record.valid_from - timedelta(days=1) for record in records if record.valid_from)
    return min((eve for eve in eves if eve > item.meeting.held_on), default=None)


@transaction.atomic
def create_followup(meeting: Meeting, *, actor: Actor, **values: object) -> FollowUp:
    """要対応事項の登録 with these `values` of its fields; the item is that of the utterance where there is one.

    Raises DomainError, ValidationError.
    """
    rules.require(actor, "create_followup", meeting)
    row = FollowUp(meeting=meeting, token=uuid4(), **values)
    _check(meeting, row.utterance, row.passage, row.due_on)
    if row.item is None and row.utterance is not None:
        row.item = row.utterance.item
    row.store_as(actor, action="create_followup")
    notifications.request_answer(row, actor)
    return row


@transaction.atomic
def edit_followup(row: FollowUp, *, lock: int, actor: Actor, **values: Any) -> FollowUp:
    """要対応事項の編集. Raises StaleEdit, DomainError, ValidationError."""
    row = lock_and_authorize(row, actor, "edit_followup", _RELATED)
    row.check_lock(lock)
    _check(row.meeting, row.utterance, values["passage"], values["due_on"])
    is_handed_over = values["department"] != row.department
    row.store_as(actor, action="edit_followup", **values)
    if is_handed_over:
        notifications.request_answer(row, actor)
    return row


@transaction.atomic
def answer_followup(row: FollowUp, *, answer: str, lock: int, actor: Actor) -> FollowUp:
    """回答: by the department that owes it, or by the secretariat in its place. Raises StaleEdit, ValidationError."""
    row = lock_and_authorize(row, actor, "answer_followup", _RELATED)
    row.check_lock(lock)
    row.answer, row.answered_on, row.status = answer, timezone.localdate(), FollowUpStatus.ANSWERED
    return row.store_as(actor, action="answer_followup")


@transaction.atomic
def undo_followup_answer(row: FollowUp, *, reason: str, actor: Actor) -> FollowUp:
    """It is asked of its department again. Raises ReasonRequired."""
    row = lock_and_authorize(row, actor, "undo_followup_answer", _RELATED)
    row.answer, row.answered_on, row.status = "", None, FollowUpStatus.OPEN
    row.lock += 1
    row.store_as(actor, action="undo_followup_answer", reason=reason)
    notifications.request_answer(row, actor)
    return row


@transaction.atomic
def report_followup(row: FollowUp, *, meeting: Meeting, actor: Actor) -> FollowUp:
    """審議会への報告: at a later meeting. Raises ToldTooEarly."""
    row = lock_and_authorize(row, actor, "report_followup", _RELATED)
    if meeting.held_on <= row.meeting.held_on:
        raise ToldTooEarly(row)
    return row.store_as(actor, action="report_followup", reported_at=meeting, status=FollowUpStatus.REPORTED)


@transaction.atomic
def drop_followup(row: FollowUp, *, reason: str, actor: Actor) -> FollowUp:
    """対応しない, with the reason."""
    row = lock_and_authorize(row, actor, "drop_followup", _RELATED)
    return row.store_as(actor, action="drop_followup", reason=reason, drop_reason=reason, status=FollowUpStatus.DROPPED)


@transaction.atomic
def reopen_followup(row: FollowUp, *, reason: str, actor: Actor) -> FollowUp:
    """Undo its report or its 対応不要; one without an answer is asked of its department again."""
    row = lock_and_authorize(row, actor, "reopen_followup", _RELATED)
    row.reported_at, row.drop_reason = None, ""
    row.status = FollowUpStatus.ANSWERED if row.answer else FollowUpStatus.OPEN
    row.store_as(actor, action="reopen_followup", reason=reason)
    if not row.answer:
        notifications.request_answer(row, actor)
    return row


def _check(meeting: Meeting, utterance: Utterance | None, passage: str, due_on: date | None) -> None:
    if due_on is not None and due_on <= meeting.held_on:
        raise DomainError(f"期限は、会議の日（{format_date(meeting.held_on)}）より後の日にしてください。")
    if utterance is not None and passage and with_plain_breaks(passage) not in with_plain_breaks(utterance.text):
        raise DomainError("「発言の箇所」が、発言の中にありません。発言のとおりに入力してください。")
