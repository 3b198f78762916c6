"""経緯: lines are entered in the order told, put right, moved and taken out; nothing is deleted.

Where a new line goes: while the lines stand in the order of their days, and those that come together do, too, each goes
behind the last one that began by its day. Once somebody has ordered them otherwise, or enters them otherwise, that is
meant: new lines go to the end, as they were typed. Within a day the order is always that of telling.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from django.db import transaction

from history.writing import Actor
from incidents.cases.services.rows import locked, locked_row
from incidents.cases.stamps import check_stamp
from incidents.models import Incident, Strand, TimelineEvent
from incidents.timeline.chronicle import days_of, in_order, place_of
from incidents.timeline.chronicle_reading import Line

EVENT_FIELDS = ("day", "time", "text", "strand", "is_key")


@transaction.atomic
def edit_timeline(
    incident: Incident, *, lines: Sequence[Line], actor: Actor, strand: str = Strand.COURSE, is_public: bool = False
) -> list[TimelineEvent]:
    """経緯の編集: `lines` are entered; one that stands already, word for word, is not entered again (two clicks).

    `is_public`: they were typed for outsiders. Answers the new rows. Raises NotPermitted, ValidationError.
    """
    incident = locked(incident, actor, "edit_timeline")
    rows = list(incident.events.in_use())
    standing = {(row.day.start, row.day.end, row.time, row.text, row.strand) for row in rows}
    fresh = [line for line in lines if (line.day.start, line.day.end, line.time, line.text, strand) not in standing]
    by_day = in_order(days_of(rows)) and in_order([line.day for line in fresh])
    new = []
    for line in fresh:
        row = TimelineEvent(incident=incident, strand=strand, **line._asdict())
        row.public_text, row.is_worded = line.text if is_public else "", is_public
        rows.insert(place_of(line, days_of(rows)) if by_day else len(rows), row)
        new.append(row)
    _number(rows, actor, "edit_timeline")
    return new


@transaction.atomic
def edit_event(event: TimelineEvent, *, values: Mapping[str, Any], lock: int, actor: Actor) -> TimelineEvent:
    """経緯の編集: `values` of EVENT_FIELDS; it stays in its place. Raises StaleEdit, RowGone."""
    event = locked_row(event, actor, "edit_event")
    check_stamp(event, lock)
    event.is_worded &= values.get("text", event.text).split() == event.text.split()
    return event.store_as(actor, action="edit_event", **values)


@transaction.atomic
def move_event(event: TimelineEvent, *, up: bool, actor: Actor) -> TimelineEvent:
    """経緯の並べ替え: before the one above, or behind the one below; at the end nothing happens. Raises RowGone."""
    event = locked_row(event, actor, "move_event")
    rows = list(event.incident.events.in_use())
    dated = _give_days(rows)
    place = next(at for at, row in enumerate(rows) if row.pk == event.pk)
    other = place - 1 if up else place + 1
    if 0 <= other < len(rows):
        rows[place], rows[other] = rows[other], rows[place]
        _number(rows, actor, "move_event", dated)
    return event


@transaction.atomic
def remove_event(event: TimelineEvent, *, actor: Actor) -> TimelineEvent:
    """経緯の取消し: out of the timeline, kept in the trail. Raises RowGone."""
    event = locked_row(event, actor, "remove_event")
    rows = list(event.incident.events.in_use())
    dated = _give_days(rows)
    event.is_removed = True
    event.save_as(actor, action="remove_event")
    _number([row for row in rows if row.pk != event.pk], actor, "remove_event", dated)
    return event


def _give_days(rows: Sequence[TimelineEvent]) -> set[int]:
    """A line that has the day of the one above gets it for its own, before its neighbours change; answers which."""
    without = {row.pk for row in rows if not row.day}
    for row, day in zip(rows, days_of(rows), strict=True):
        row.day = day
    return without


def _number(rows: Sequence[TimelineEvent], actor: Actor, action: str, dated: Collection[int] = ()) -> None:
    """One position a line; only what moved, or was `dated`, is written."""
    for position, row in enumerate(rows):
        if row.pk is None or row.position != position or row.pk in dated:
            row.store_as(actor, action=action, position=position)
