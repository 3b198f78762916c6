"""Services that begin, publish or abandon a correction of published minutes, and unpublish minutes."""

from django.core.exceptions import ValidationError
from django.db import transaction

from councils.meetings import notifications
from councils.meetings.locks import locked_minutes
from councils.minutes import editions
from councils.minutes.closed_item_leaks import require_no_closed_title
from councils.minutes.services.minutes import PAPER_KIND, begin_correction, publish, take_down
from councils.minutes.sheets import CODE
from councils.models import CorrectionStatus, Minutes, MinutesCorrection, MinutesStatus
from nerima_core.dispatches.services import approvals
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import issued_pdfs
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def correct_minutes(minutes: Minutes, *, reason: str, actor: Actor) -> Minutes:
    """Start a correction by returning published minutes to draft; the published text stays online.

    Raises ReasonRequired.
    """
    minutes = locked_minutes(minutes, actor, "correct_minutes")
    begin_correction(minutes, reason).store_as(actor, action="correct_minutes", reason=reason)
    minutes.status, minutes.settled_on, minutes.return_reason = MinutesStatus.DRAFT, None, ""
    return minutes.store_as(actor, action="correct_minutes", reason=reason)


@transaction.atomic
def republish_minutes(
    minutes: Minutes, *, note: str, actor: Actor, particulars: IssueDetails = NO_ISSUE_DETAILS
) -> Minutes:
    """Publish the finalized correction in place of the earlier minutes, with the public `note`.

    The correction is dated today; the minutes keep their first publication date. Raises DomainError if nothing was
    changed.
    """
    minutes = locked_minutes(minutes, actor, "republish_minutes")
    if not editions.changes(_pending(minutes)):
        raise DomainError(
            "公開した内容から変更がないため、訂正として公開できません。会議要録のページに戻ってください。"
        )
    return publish(minutes, _note(minutes, note), "republish_minutes", actor, particulars)


@transaction.atomic
def abandon_minutes_correction(minutes: Minutes, *, reason: str, actor: Actor) -> Minutes:
    """Abandon the correction, and restore the minutes' published text, dates and stored PDF.

    Raises ReasonRequired, or DomainError if the minutes were taken offline.
    """
    action = "abandon_minutes_correction"
    minutes = locked_minutes(minutes, actor, action)
    correction = _pending(minutes)
    if correction.status == CorrectionStatus.OFFLINE:
        raise DomainError("公開を停止しているため、訂正前の内容には戻せません。内容を確定してから、公開してください。")
    before = correction.before
    published = {one["id"]: one | {"is_removed": False} for one in before["said"]}
    for row in minutes.utterances.all():
        values = published.get(row.pk, {"is_removed": True})
        if any(getattr(row, name) != value for name, value in values.items()):
            vars(row).update(values, lock=row.lock + 1)
            row.save_as(actor, action=action, reason=reason)
    correction.store_as(actor, action=action, reason=reason, status=CorrectionStatus.ABANDONED)
    notifications.cancel_review(minutes, actor)
    approvals.void(PAPER_KIND, minutes, actor=actor, action="edit_minutes")
    vars(minutes).update(before["headings"], return_reason=before["return_reason"], lock=minutes.lock + 1)
    minutes.status, minutes.settled_on = (
        MinutesStatus.PUBLISHED,
        editions.date_before_correction(correction, "settled_on"),
    )
    minutes.store_as(actor, action=action, reason=reason)
    issued_pdfs.keep_again(CODE, minutes, before["paper"], actor=actor)
    return minutes


@transaction.atomic
def unpublish_minutes(minutes: Minutes, *, reason: str, actor: Actor) -> Minutes:
    """Take the minutes offline immediately (公開停止) and return them to draft. Raises ReasonRequired."""
    minutes = locked_minutes(minutes, actor, "unpublish_minutes")
    if minutes.published_on is None:
        raise DomainError("この会議要録は公開していないため、公開を停止する必要はありません。")
    return take_down(minutes, reason, "unpublish_minutes", actor)


@transaction.atomic
def edit_correction_note(correction: MinutesCorrection, *, note: str, reason: str, actor: Actor) -> MinutesCorrection:
    """Change the public note of a published correction, keeping its date. Raises ReasonRequired."""
    minutes = locked_minutes(correction.minutes, actor, "edit_correction_note")
    correction = MinutesCorrection.objects.get(pk=correction.pk)
    if correction.status != CorrectionStatus.PUBLISHED:
        raise DomainError("公開していない訂正です。説明は、訂正を公開するときに入力してください。")
    return correction.store_as(actor, action="edit_correction_note", reason=reason, note=_note(minutes, note))


def _pending(minutes: Minutes) -> MinutesCorrection:
    if (correction := editions.pending_correction(minutes)) is None:
        raise DomainError("この会議要録は訂正中ではありません。会議要録のページで、現在の状態を確認してください。")
    return correction


def _note(minutes: Minutes, typed: str) -> str:
    if not typed.strip():
        raise ValidationError({"note": "訂正の説明を入力してください。"})
    require_no_closed_title(minutes, typed)
    return "\n".join(typed.strip().splitlines())
