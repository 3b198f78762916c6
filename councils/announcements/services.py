"""Services that publish and withdraw a meeting's announcement, and keep it in step with the meeting."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from councils.announcements.contents import findings_in, items_of, public_texts
from councils.meetings.locks import locked_meeting
from councils.minutes.closed_item_leaks import titles_in
from councils.models import AgendaItem, Announcement, Meeting
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def announce_meeting(meeting: Meeting, *, on: date, actor: Actor, reason: str = "") -> Announcement:
    """Publish the meeting with its current place and titles, or update its announcement with them.

    Raises DomainError after the meeting's date, and ValidationError if a likely name or a closed title has no `reason`.
    """
    action = "announce_meeting"
    meeting = locked_meeting(meeting, actor, action)
    if meeting.held_on < on:
        raise DomainError("開催日を過ぎているため、掲載できません。延期した場合は、先に開催日を変更してください。")
    texts = public_texts(meeting, items_of(meeting))
    if findings_in(texts, meeting) and not reason.strip():
        raise ValidationError({"reason": "確認が必要な語があります。場所や議題を修正するか、理由を入力してください。"})
    announcement = Announcement.objects.filter(meeting=meeting).first() or Announcement(meeting=meeting)
    announcement.announced_on = announcement.announced_on or on
    return announcement.store_as(actor, action=action, reason=reason, body_name=meeting.body.name, checked_texts=texts)


@transaction.atomic
def withdraw_announcement(meeting: Meeting, *, reason: str, actor: Actor) -> Announcement:
    """Take the meeting off the public site. Raises ReasonRequired, or DomainError if it is not announced."""
    action = "withdraw_announcement"
    announcement = _locked_announcement(locked_meeting(meeting, actor, action))
    if announcement is None:
        raise DomainError("この会議の開催案内は掲載していないため、掲載を停止する必要はありません。")
    return announcement.store_as(actor, action=action, reason=reason, announced_on=None)


def announce_new_place(meeting: Meeting, *, actor: Actor) -> None:
    """Publish an announced meeting's new place, unless it has a finding and so needs another preview."""
    announcement = _locked_announcement(meeting)
    if announcement is None or not meeting.place or meeting.place in announcement.checked_texts:
        return
    if not findings_in([meeting.place], meeting):
        announcement.store_as(actor, action="edit_meeting", checked_texts=[*announcement.checked_texts, meeting.place])


def withhold_closed_title(item: AgendaItem, *, actor: Actor) -> None:
    """Take every text that has the title of a newly closed item off the announcement, also another item's title."""
    announcement = _locked_announcement(item.meeting)
    if announcement is not None:
        texts = [text for text in announcement.checked_texts if not titles_in([text], [item], item.meeting)]
        announcement.store_as(actor, action="edit_agenda_item", checked_texts=texts)


def _locked_announcement(meeting: Meeting) -> Announcement | None:
    online = Announcement.objects.online().filter(meeting=meeting)
    announcement: Announcement | None = online.select_for_update().first()
    return announcement
