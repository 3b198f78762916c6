"""Notifies the auditors and the office of access changes (権限の変更), and administrators of requests for one."""

from collections.abc import Sequence
from typing import Any

from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import current_request_id, current_write
from nerima_core.notices.mail_text import about, mailable, with_note
from nerima_core.notices.services import tell
from nerima_core.organization.access_changes import REORGANIZE, approvers
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import AccessChange, AccessChangeStatus, Role, User


def notify(sender: Any, rows: Sequence[AccessChange], **kwargs: Any) -> None:
    """Notify the people concerned of written AccessChange rows, with one notice per person however many rows there are.

    It is a receiver of `rows_written`. The first row decides the recipients and the text. In a reorganization, only the
    first access change is notified.
    """
    if _continues_reorganization(rows):
        return
    recipients, text = _message(rows[0])
    more = f"（ほか{len(rows) - 1:,}件）" if len(rows) > 1 else ""
    tasks = [("access_changes", row) for row in rows if row.status == AccessChangeStatus.PENDING]
    for user in recipients:
        tell(user, about(text, mailable(more)), reverse("access_change_list"), tasks)


def _message(change: AccessChange) -> tuple[list[User], str]:
    if change.status == AccessChangeStatus.DONE:
        watchers = holders([Role.AUDITOR, Role.OFFICE], timezone.localdate())
        text = f"権限が変更されました。{change}　操作者：{change.actor_label}"
        return watchers, with_note(text, f"　理由：{change.reason}")
    if change.actor is None:
        return [], ""
    if change.status == AccessChangeStatus.PENDING:
        return approvers(change.actor), mailable(
            f"権限の変更の承認依頼があります。{change}　申請者：{change.actor_label}"
        )
    return [change.actor], mailable(f"権限の変更の申請が{change.get_status_display()}されました。{change}")


def _continues_reorganization(rows: Sequence[AccessChange]) -> bool:
    """Return whether this request is a reorganization that has already written an access change.

    A reorganization moves its people one by one, and its first notice links to all of them.
    """
    write, request = current_write(), current_request_id()
    if write is None or write.action != REORGANIZE or not request:
        return False
    return AccessChange.history.filter(request_id=request, id__lt=rows[0].pk).exists()
