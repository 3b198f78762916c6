"""条例改正: written with its 新旧対照表, enacted, and filed with the national commission."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from councils.amendments.comparing import align
from councils.models import Amendment, AmendmentStage, Body, ComparedProvision
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize

EDITABLE = (
    "ordinance", "title", "dated", "sender", "lead", "reason", "content", "effective", "effective_on",
)  # fmt: skip


@transaction.atomic
def create_amendment(
    body: Body, *, values: Mapping[str, Any], old: str, new: str, shorten: bool, actor: Actor,
    source_note: str = "",
) -> Amendment:  # fmt: skip
    """条例改正の登録: `values` of EDITABLE, the texts of both sides.

    Raises DomainError, ValidationError.
    """
    rules.require_action(actor, "create_amendment")
    row = Amendment(body=body, token=uuid4(), source_note=source_note, shortens=shorten, **values)
    row.store_as(actor, action="create_amendment")
    _compare(row, old, new, actor, "create_amendment")
    return row


@transaction.atomic
def edit_amendment(
    row: Amendment, *, values: Mapping[str, Any], old: str, new: str, shorten: bool, lock: int, actor: Actor
) -> Amendment:
    """条例改正の編集; the 新旧対照表 is made anew. Raises StaleEdit, DomainError, ValidationError."""
    row = lock_and_authorize(row, actor, "edit_amendment", ["body"])
    row.check_lock(lock)
    for name in EDITABLE:
        setattr(row, name, values[name])
    row.shortens = shorten
    _compare(row, old, new, actor, "edit_amendment")
    return row.store_as(actor, action="edit_amendment")


@transaction.atomic
def enact_amendment(row: Amendment, *, enacted_on: date, effective_on: date, actor: Actor) -> Amendment:
    """公布: from here on it is only told of, before the council or after the fact.

    Raises ValidationError (a day ahead, 施行 before 公布).
    """
    row = lock_and_authorize(row, actor, "enact_amendment", ["body"])
    row.stage = AmendmentStage.ENACTED
    _set_days(row, enacted_on, effective_on)
    return row.store_as(actor, action="enact_amendment")


@transaction.atomic
def correct_enactment(row: Amendment, *, enacted_on: date, effective_on: date, reason: str, actor: Actor) -> Amendment:
    """公布日・施行日の訂正, with the reason. Raises ReasonRequired, ValidationError."""
    row = lock_and_authorize(row, actor, "correct_enactment", ["body"])
    _set_days(row, enacted_on, effective_on)
    return row.store_as(actor, action="correct_enactment", reason=reason)


@transaction.atomic
def undo_enactment(row: Amendment, *, reason: str, actor: Actor) -> Amendment:
    """It is a draft again, with the 施行日 that it had as one, and without a filing. Raises ReasonRequired."""
    row = lock_and_authorize(row, actor, "undo_enactment", ["body"])
    draft = row.history.filter(stage=AmendmentStage.DRAFT).order_by("-history_id").first() or row
    row.stage, row.effective_on = AmendmentStage.DRAFT, draft.effective_on
    row.enacted_on, row.filed_on, row.filing_note = None, None, ""
    return row.store_as(actor, action="undo_enactment", reason=reason)


def _set_days(row: Amendment, enacted_on: date, effective_on: date) -> None:
    if enacted_on > timezone.localdate():
        raise ValidationError({"enacted_on": "公布日は、本日以前の日にしてください。"})
    if effective_on < enacted_on:
        raise ValidationError({"effective_on": "施行日は、公布日より前にはできません。"})
    row.enacted_on, row.effective_on = enacted_on, effective_on


@transaction.atomic
def file_amendment(row: Amendment, *, filed_on: date, filing_note: str, actor: Actor) -> Amendment:
    """個人情報保護委員会への届出 (法167条). Raises ValidationError for a day before the 公布 or ahead."""
    row = lock_and_authorize(row, actor, "file_amendment", ["body"])
    if filed_on > timezone.localdate():
        raise ValidationError({"filed_on": "届出日は、本日以前の日にしてください。"})
    return row.store_as(actor, action="file_amendment", filed_on=filed_on, filing_note=filing_note)


def texts_of(row: Amendment) -> tuple[str, str]:
    """Both sides as they were typed, a provision a line."""
    rows = list(row.provisions.filter(is_removed=False))
    return tuple("\n".join(filter(None, (getattr(one, side) for one in rows))) for side in ("old_text", "new_text"))  # type: ignore[return-value]


def _compare(row: Amendment, old: str, new: str, actor: Actor, action: str) -> None:
    pairs = align(old, new)
    if all(before == after for before, after in pairs):
        raise DomainError("現行と改正案が同じです。改正する条文を確認してください。")
    there = list(row.provisions.filter(is_removed=False))
    if [(one.old_text, one.new_text) for one in there] == pairs:
        return
    for one in there:
        one.is_removed = True
        one.save_as(actor, action=action)
    for position, (before, after) in enumerate(pairs):
        made = ComparedProvision(amendment=row, position=position, old_text=before, new_text=after)
        made.store_as(actor, action=action)
