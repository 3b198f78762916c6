"""Reads a finished meeting's papers as its members saw them, regardless of later moves and renamings."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, time

from django.apps import apps
from django.db.models import Min, Model
from django.utils import timezone

from councils.models import AgendaItem, Amendment, Body, ComparedProvision, Meeting, MeetingPaper, MeetingStatus
from nerima_core.history.point_in_time import tables_at
from nerima_core.organization.models import Department
from nerima_core.printing.text_diff import IGNORES_MOVES
from registry.records.proposals.presenting import DATES_EVERY_BASELINE

OVER = (MeetingStatus.CLOSED, MeetingStatus.CANCELLED)


def ended_at(meeting: Meeting) -> datetime | None:
    """Return the time as of which a finished meeting's papers are shown, or None if the meeting is not over.

    This is normally when the meeting was opened, before its results changed the records that it discussed. Entering the
    meeting days later or reopening it does not change that time, unless an agenda item or a paper was added.
    """
    if meeting.status not in OVER:
        return None
    additions = [
        Meeting.history.filter(id=meeting.pk).values("body"),
        AgendaItem.history.filter(meeting=meeting.pk).values("id", "proposal", "amendment"),
        MeetingPaper.history.filter(meeting=meeting.pk).values("id", "paper"),
    ]
    complete_at: datetime = max(
        entry["added_at"]
        for entries in additions
        for entry in entries.order_by().annotate(added_at=Min("history_date"))
    )
    states = [MeetingStatus.OPEN, meeting.status]
    endings = Meeting.history.filter(id=meeting.pk, status__in=states, history_date__gte=complete_at)
    first_ending = endings.filter(held_on=meeting.held_on).order_by("history_id").first()
    entered_at: datetime = first_ending.history_date if first_ending else complete_at
    midnight = timezone.make_aware(datetime.combine(meeting.held_on, time.max))
    return min(entered_at, midnight) if complete_at <= midnight else entered_at


@contextmanager
def as_held(meeting: Meeting) -> Iterator[Meeting]:
    """Yield the meeting; if it is over, queries for departments, bodies and records return their state at the time.

    The meeting's own rows are read in their current state, because they change only to correct the record. So are
    stored files: a file destroyed or blocked since must not be sent again.
    """
    moment = ended_at(meeting)
    if moment is None:
        yield meeting
        return
    sources: list[type[Model]] = [Department, Body, Amendment, ComparedProvision]
    sources += apps.get_app_config("records").get_models()
    with (
        tables_at(moment, sources, subject=meeting),
        IGNORES_MOVES.set(not meeting.marks_moves),
        DATES_EVERY_BASELINE.set(not meeting.lists_pages),
    ):
        yield Meeting.objects.select_related("body", "term").get(pk=meeting.pk)
