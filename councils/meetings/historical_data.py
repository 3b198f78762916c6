"""The papers of a meeting that is over show what its members had, whatever was moved or renamed since."""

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

OVER = (MeetingStatus.CLOSED, MeetingStatus.CANCELLED)


def ended_at(meeting: Meeting) -> datetime | None:
    """Return the moment whose facts its papers show, or None while it is under way.

    That is its opening, before its results reach the sheets. Neither a record that was entered days later nor a
    reopening moves that moment, unless something was added.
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
    """Yield the meeting. If it is over, the block reads what was laid before it as it was then.

    Its own rows are read as they are, because they change only to correct the record. So are stored files: one that
    has been destroyed or held back since must not go out again.
    """
    moment = ended_at(meeting)
    if moment is None:
        yield meeting
        return
    sources: list[type[Model]] = [Department, Body, Amendment, ComparedProvision]
    sources += apps.get_app_config("records").get_models()
    with tables_at(moment, sources, subject=meeting), IGNORES_MOVES.set(not meeting.marks_moves):
        yield Meeting.objects.select_related("body", "term").get(pk=meeting.pk)
