"""Tells residents that an announced meeting has moved or is over."""

from datetime import date
from operator import attrgetter

from councils.announcements.contents import findings_in, when_of
from councils.models import Announcement, Meeting, MeetingStatus


def current_remark(meeting: Meeting, remark: str, today: date) -> str:
    """Return the announcement's `remark` after a note of any move, or a note that the meeting is over instead."""
    if meeting.status == MeetingStatus.CANCELLED:
        return remark
    if meeting.status == MeetingStatus.CLOSED:
        return "この会議は、終了しました。"
    if meeting.held_on < today:
        return "この会議は、開催日を過ぎています。"
    times, places = _published_values(meeting)
    moves = ""
    if earlier := [when for when in times if not when_of(meeting).startswith(when)]:  # Adding the hour is no move.
        moves += f"日時を変更しました（変更前：{earlier[-1]}）。"
    if earlier := [place for place in places if place != meeting.place]:
        # The place may have been replaced because of a name in it, or contain a title that was closed since.
        moves += (
            "場所を変更しました。"
            if findings_in(earlier[-1:], meeting)
            else f"場所を変更しました（変更前：{earlier[-1]}）。"
        )
    return moves + remark


def _published_values(meeting: Meeting) -> tuple[list[str], list[str]]:
    """Return the times and the places that the page has shown since it last went online, oldest first."""
    entries = [
        *Meeting.history.filter(id=meeting.pk).order_by("history_id"),
        *Announcement.history.filter(meeting=meeting.pk).order_by("history_id"),
    ]
    times: list[str] = []
    places: list[str] = []
    planned = announced = None
    for entry in sorted(entries, key=attrgetter("history_date")):
        if isinstance(entry, Meeting.history.model):
            planned = entry
        else:
            announced = entry
        if planned is None or announced is None or announced.announced_on is None:
            times.clear()
            places.clear()
            continue
        times.append(when_of(planned))
        if planned.place in announced.checked_texts:
            places.append(planned.place)
    return times, places
