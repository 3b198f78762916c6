"""Drops drafts automatically when their subject is cancelled or replaced.

Each document kind identifies its orphaned drafts, so the services that change a subject need not know about them.
"""

from collections.abc import Iterable, Sequence

from django.db import transaction
from django.db.models import Model

from nerima_core.dispatches import kinds
from nerima_core.dispatches.kinds import PaperKind
from nerima_core.dispatches.models import SUBMITTED, Dispatch, Status
from nerima_core.dispatches.papers import Dispatched, PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.dispatches.services.locks import dispatch_for_draft, save
from nerima_core.dispatches.services.notification_recipients import drafter_or_successors
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell

ACTION = "drop_orphan"
REASON = "書類の対象が取り消され、または改められたため"


def after_write(sender: type[Model], rows: Sequence[Model], **kwargs: object) -> None:
    """Drop the draft documents that are about something that the written `rows` have cancelled or replaced.

    This receives the `rows_written` signal, so the drafts are dropped in the same transaction.
    """
    for kind in kinds.every():
        if sender in kind.subject_models:
            for key in kind.orphans(rows):
                drop_orphan(kind, key)


def drop_all() -> None:
    """Drop all draft documents about something cancelled or replaced that an earlier release left open.

    This includes corrections of cancelled documents.
    """
    for kind in kinds.every():
        for key in kind.orphans(None):
            drop_orphan(kind, key)
    drop_corrections(Dispatch.objects.filter(status=Status.CANCELLED))


def drop_corrections(cancelled: Iterable[Dispatch]) -> None:
    """Drop the drafts that would correct or resend the `cancelled` documents, except those of erased cases."""
    for one in Dispatch.objects.filter(status=Status.DRAFT, replaces__in=cancelled, key__erased_at=None):
        drop_orphan(kinds.of(one), one.row)


@transaction.atomic
def drop_orphan(kind: PaperKind, key: int) -> None:
    """Drop a draft document about something that was cancelled or replaced, and clear its approval.

    The drafter is notified if it had been submitted. A meeting notice (開催通知) has no row of its own, so only its
    Dispatch is dropped.
    """
    row = kind.lock(key)
    if (dispatch := dispatch_for_draft(kind, row)).pk:
        if dispatch.approval in SUBMITTED:
            words = f"{REASON}、下書きと決裁依頼を取りやめました：{kind.notice_name(dispatch)}"
            for user in drafter_or_successors(dispatch):
                tell(user, mailable(words), dispatch.get_absolute_url())
        comment = dispatch.comment  # keep the approver's comment, which often explains why the subject was cancelled
        approvals.reset(dispatch)
        dispatch.status, dispatch.comment = Status.DROPPED, comment
        save(dispatch, SYSTEM, ACTION, REASON)
    if issubclass(kind.model, Dispatched) and row.status == PaperStatus.DRAFT:
        row.status = PaperStatus.DROPPED
        if hasattr(row, "drop_reason"):
            row.drop_reason = REASON
        row.save_as(SYSTEM, action=ACTION, reason=REASON)
