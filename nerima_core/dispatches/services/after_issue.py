"""Services for an issued document: recording or revoking its sending or undelivered return, correcting, cancelling."""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import WrongStage
from nerima_core.dispatches.models import POSTAL_WAYS, Dispatch, Status
from nerima_core.dispatches.services.approvals import require_sent_after_approval
from nerima_core.dispatches.services.locks import copy_description, dispatch_for_draft, lock_dispatch, save
from nerima_core.dispatches.services.orphaned_drafts import drop_corrections
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


def mark_sent(dispatch: Dispatch, day: date, way: str, on: date) -> None:
    """Set the dispatch's sending date and method, and change an ISSUED status to SENT. Does not save.

    Raises ValidationError for an impossible date, or for a tracking number on a sending that was not by post.
    """
    label, first = (
        ("返戻日", dispatch.returned_days[-1][1]) if dispatch.returns else ("発出日", dispatch.issued_on or day)
    )
    if not first <= day <= on:
        words = f"送付日は、{label}（{format_date(first)}）から本日（{format_date(on)}）までの日にしてください。"
        raise ValidationError({"sent_on": words})
    if dispatch.tracking_number and way not in ("", *POSTAL_WAYS):
        raise ValidationError({"tracking_number": "追跡番号は、郵便で送付した場合のみ入力します。"})
    dispatch.sent_on, dispatch.way = day, way
    if dispatch.status == Status.ISSUED:
        dispatch.status = Status.SENT


@transaction.atomic
def record_sending(
    dispatch: Dispatch, *, sent_on: date, way: str, on: date, actor: Actor, tracking_number: str = ""
) -> Dispatch:
    """Record or correct a document's sending (送付の登録). The addressee counts as notified on `sent_on`.

    Raises WrongStage, ValidationError, and any error from the kind's `on_sending_changed`.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "record_sending")
    if dispatch.effective_sent_on is None:
        _require_in_force(dispatch)
    if dispatch.is_returned and kinds.of(dispatch).resends_as_new(row):
        raise WrongStage("返戻された書類です。宛先を確認し、書類のページの「再送の書類を作成」で送り直してください。")
    before = dispatch.sent_on
    dispatch.tracking_number = tracking_number
    mark_sent(dispatch, sent_on, way, on)
    require_sent_after_approval(dispatch, row, "sent_on")
    return _update_case(save(dispatch, actor, "record_sending"), row, before, on, actor)


@transaction.atomic
def revoke_sending(dispatch: Dispatch, *, reason: str, on: date, actor: Actor) -> Dispatch:
    """Undo a sending that was recorded by mistake (送付の登録の取消し), so that the document is unsent again.

    Raises WrongStage, ReasonRequired, and any error from the kind's `on_sending_changed`.
    """
    dispatch, row = _lock_with_reason(dispatch, reason, actor, "revoke_sending")
    if (before := dispatch.sent_on) is None:
        raise WrongStage("この書類の送付は、登録されていません。")
    dispatch.status, dispatch.sent_on, dispatch.way, dispatch.tracking_number = Status.ISSUED, None, "", ""
    return _update_case(save(dispatch, actor, "revoke_sending", reason), row, before, on, actor)


def require_return_day(sent_on: date, returned_on: date, on: date) -> None:
    if not sent_on <= returned_on <= on:
        words = f"返戻日は、送付日（{format_date(sent_on)}）から本日（{format_date(on)}）までの日にしてください。"
        raise ValidationError({"returned_on": words})


@transaction.atomic
def record_return(dispatch: Dispatch, *, returned_on: date, on: date, actor: Actor) -> Dispatch:
    """Record that a sent document came back undelivered (返戻), so that it must be sent again.

    The failed sending is kept in `returns`. Raises WrongStage, ValidationError.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "record_return")
    if (before := dispatch.effective_sent_on) is None or not kinds.of(dispatch).ways:
        raise WrongStage("送付済みの書類ではないため、返戻は登録できません。")
    require_return_day(before, returned_on, on)
    dispatch.returns.append({"sent_on": str(before), "way": dispatch.way, "returned_on": str(returned_on)})
    dispatch.status = Status.ISSUED if dispatch.is_in_force else dispatch.status
    dispatch.sent_on, dispatch.way = None, ""
    return _update_case(save(dispatch, actor, "record_return"), row, before, on, actor)


@transaction.atomic
def revoke_return(dispatch: Dispatch, *, reason: str, on: date, actor: Actor) -> Dispatch:
    """Undo an undelivered return (返戻) that was recorded by mistake, and restore the earlier sending.

    Raises WrongStage, ReasonRequired, and any error from the kind's `on_sending_changed`.
    """
    dispatch, row = _lock_with_reason(dispatch, reason, actor, "revoke_return")
    if not dispatch.is_returned:
        raise WrongStage("この書類の返戻は、登録されていません。")
    if dispatch.corrections.filter(status=Status.DRAFT).exists():
        raise WrongStage("再送の書類の下書きがあります。先にその下書きを取りやめてください。")
    posting = dispatch.returns.pop()
    mark_sent(dispatch, date.fromisoformat(posting["sent_on"]), posting["way"], on)
    return _update_case(save(dispatch, actor, "revoke_return", reason), row, None, on, actor)


@transaction.atomic
def cancel_dispatch(
    dispatch: Dispatch, *, reason: str, on: date, actor: Actor, is_false_entry: bool = False
) -> Dispatch:
    """Cancel (取消し) an issued document. It and its PDF are kept, but no longer count as a notification.

    Its draft corrections are dropped. A document that it had replaced is in force again, unless that was an earlier
    issue of the same row. `is_false_entry` means that the recorded sending never happened, and revokes it first. Raises
    WrongStage, ReasonRequired, and any error from the kind's hooks.
    """
    if is_false_entry:
        revoke_sending(dispatch, reason=reason, on=on, actor=actor)
    dispatch, row = _lock_with_reason(dispatch, reason, actor, "cancel_dispatch")
    dispatch.status, dispatch.cancelled_on = Status.CANCELLED, on
    drop_corrections([save(dispatch, actor, "cancel_dispatch", reason)])
    if (old := dispatch.replaces) is not None and old.status == Status.REPLACED and old.row != dispatch.row:
        old.status = Status.SENT if old.sent_on else Status.ISSUED
        save(old, actor, "correct_dispatch")
    kinds.of(dispatch).on_cancelled(dispatch, on, actor)
    return _update_case(dispatch, row, dispatch.sent_on, on, actor) if dispatch.sent_on else dispatch


@transaction.atomic
def correct_dispatch(dispatch: Dispatch, *, on: date, actor: Actor) -> Any:
    """Create and return a draft that corrects (訂正) or resends (再送) an issued document, and replaces it once issued.

    If such a draft already exists, it is returned instead. Raises WrongStage, and any error from the kind's
    `draft_correction`.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "correct_dispatch")
    kind = kinds.of(dispatch)
    _require_in_force(dispatch)
    if not kind.can_be_corrected:
        raise WrongStage(f"{kind.label}は、再発出により改めてください。")
    if begun := dispatch.corrections.filter(status=Status.DRAFT).first():
        return kind.get(begun.row)
    new = kind.draft_correction(row, correction_sentence(dispatch), on, actor)
    link_correction(kind.code, new, dispatch, actor)
    return new


def correction_sentence(replaced: Dispatch) -> str:
    """Return the opening sentence of a correcting or resent document, which cites the document that it replaces."""
    if replaced.is_returned:
        return f"{replaced.citation}の書面が返戻されましたので、改めてこの書面を送付します。"
    return f"{replaced.citation}の書面に誤りがありましたので、この書面のとおり訂正します。"


def link_correction(kind: str, draft: Any, replaced: Dispatch, actor: Actor) -> None:
    """Link a new draft to the issued document that it will replace, and save the draft's Dispatch."""
    dispatch = dispatch_for_draft(kinds.get(kind), draft)
    copy_description(dispatch, draft, {})
    dispatch.replaces = replaced
    save(dispatch, actor, "correct_dispatch")


def _lock_with_reason(dispatch: Dispatch, reason: str, actor: Actor, action: str) -> tuple[Dispatch, Any]:
    dispatch, row = lock_dispatch(dispatch, actor, action)
    _require_in_force(dispatch)
    if not reason.strip():
        raise ReasonRequired(rules.RULES[action].label)
    dispatch.reason = reason.strip()
    return dispatch, row


def _require_in_force(dispatch: Dispatch) -> None:
    if not kinds.of(dispatch).ways:
        raise WrongStage(f"{kinds.of(dispatch).label}は、この操作の対象ではありません。")
    if not dispatch.is_in_force:
        raise WrongStage(f"この書類は「{dispatch.get_status_display()}」のため、この操作はできません。")


def _update_case(dispatch: Dispatch, row: Any, before: date | None, on: date, actor: Actor) -> Dispatch:
    kinds.of(dispatch).on_sending_changed(row, dispatch, before, on, actor)
    return dispatch
