"""Records the date and text of each member's reply to a meeting held in writing (書面開催)."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction
from django.utils import timezone

from councils.meetings.locks import locked_meeting
from councils.models import Meeting
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def record_replies(
    meeting: Meeting, *, replies: Mapping[int, tuple[date | None, str]], lock: int, actor: Actor
) -> Meeting:
    """Save the members' replies to a meeting held in writing (書面開催).

    `replies` maps an attendance id to (date, text); a date of None means no reply. Raises StaleEdit, DomainError.
    """
    action = "record_replies"
    meeting = locked_meeting(meeting, actor, action)
    if not meeting.is_written:
        raise DomainError("書面開催の会議ではありません。「会議を編集」で書面開催に変更してください。")
    meeting.check_lock(lock)
    for row in meeting.attendances.filter(pk__in=replies).select_related("appointment__member"):
        day, text = replies[row.pk]
        if day is None and text:
            raise DomainError(f"{row}の回答日を入力してください。")
        if day is not None and day > timezone.localdate():
            raise DomainError(f"{row}の回答日が、本日より後の日になっています。届いた日を入力してください。")
        if (day, text) != (row.replied_on, row.reply):
            row.store_as(actor, action=action, replied_on=day, reply=text)
    return meeting.save_as(actor, action=action)
