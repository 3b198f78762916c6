"""経緯: lines are entered in the order told, put right, moved and taken out; nothing is deleted.

Where a new line goes: while the lines stand in the order of their days, and those that come together do, too, each goes
behind the last one that began by its day. Once somebody has ordered them otherwise, or enters them otherwise, that is
meant: new lines go to the end, as they were typed. Within a day the order is always that of telling.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from itertools import takewhile
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.rows import locked_row
from incidents.models import Incident, IncidentStatus, TimelineEvent
from incidents.public_explanation.facts import COURSE, event_line
from incidents.public_explanation.rewording import accept_rewording
from incidents.timeline.chronicle import days_of, in_order, is_same_day, place_of
from incidents.timeline.chronicle_reading import Line
from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import StalePage
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role

EVENT_FIELDS = ("day", "time", "text", "is_key")


@transaction.atomic
def edit_timeline(incident: Incident, *, lines: Sequence[Line], actor: Actor) -> list[TimelineEvent]:
    """経緯の編集: `lines` are entered; one that stands already, word for word, is not entered again (two clicks).

    Answers the new rows. Raises NotPermitted, ValidationError.
    """
    incident = lock_and_authorize(incident, actor, "edit_timeline")
    return _add_lines(incident, lines, actor, "edit_timeline")


@transaction.atomic
def send_new_facts(incident: Incident, *, found_on: date, text: str, on: date, actor: Actor) -> Incident:
    """Add a department's new finding to the timeline, also after the closing. Raises ValidationError."""
    incident = lock_and_authorize(incident, actor, "send_new_facts")
    if not (incident.occurred_on.start or found_on) <= found_on <= on:
        raise ValidationError({"found_on": "事故の発生日から本日までの日を入力してください。"})
    _add_lines(incident, [Line(PartialDate.of(found_on), "", text)], actor, "send_new_facts")
    return incident


@transaction.atomic
def review_new_facts(incident: Incident, *, seen: int, actor: Actor) -> Incident:
    """Mark the departments' lines as read. Raises StalePage where `seen` is no longer the `last_report_key`."""
    incident = lock_and_authorize(incident, actor, "review_new_facts")
    if seen != last_report_key(incident):
        raise StalePage
    for event in incident.events.in_use().filter(is_unread=True):
        event.store_as(actor, action="review_new_facts", is_unread=False)
    return incident


def last_report_key(incident: Incident) -> int:
    writes = TimelineEvent.history.filter(incident=incident, is_unread=True)
    return writes.aggregate(last=Max("history_id"))["last"] or 0


def _is_news(incident: Incident, actor: Actor) -> bool:
    """The office reads the earlier lines when it accepts the incident."""
    return incident.status != IncidentStatus.REPORTED and not rules.is_granted(actor, "review_new_facts")


def _alert_office(incident: Incident) -> None:
    text = f"事故{incident.receipt_number}について、所管課から追加の報告があります。"
    for user in holders([Role.OFFICE], timezone.localdate()):
        tell(user, mailable(text), reverse("review_new_facts", args=[incident.pk]), [("new_facts", incident)])


def _add_lines(incident: Incident, lines: Sequence[Line], actor: Actor, action: str) -> list[TimelineEvent]:
    rows = list(incident.events.in_use())
    is_first_account = action == "edit_timeline" and not rows and incident.status == IncidentStatus.OPEN
    # The first 経緯 completes the report, unless a paper was written without it.
    is_news = _is_news(incident, actor) and (not is_first_account or incident.statements.exists())
    standing = {(row.day.start, row.day.end, row.time, row.text) for row in rows}
    fresh = [line for line in lines if (line.day.start, line.day.end, line.time, line.text) not in standing]
    by_day = in_order(days_of(rows)) and in_order([line.day for line in fresh])
    new = []
    for line in fresh:
        row = TimelineEvent(incident=incident, is_unread=is_news, **line._asdict())
        rows.insert(place_of(line, days_of(rows)) if by_day else len(rows), row)
        new.append(row)
    _number(rows, actor, action)
    if new and is_news:
        _alert_office(incident)
    return new


@transaction.atomic
def edit_event(
    event: TimelineEvent, *, values: Mapping[str, Any], actor: Actor, is_rewording: bool = False
) -> TimelineEvent:
    """経緯の編集: `values` of EVENT_FIELDS; another day takes it to its place. Raises RowGone."""
    event = locked_row(event, actor, "edit_event")
    if is_rewording:  # both lines have the stored day and time, so that a change of those is still reviewed
        before, after = (event_line(event, text) for text in (event.text, values.get("text", event.text)))
        accept_rewording(event.incident, COURSE, before, after, actor=actor, action="edit_event")
    is_same_text = values.get("text", event.text).split() == event.text.split()
    is_same_day = values.get("day", event.day) == event.day
    event.is_worded &= is_same_text
    if not (is_same_text and is_same_day) and _is_news(event.incident, actor):
        event.is_unread = True
        _alert_office(event.incident)
    event.store_as(actor, action="edit_event", **values)
    if not is_same_day:
        _put_in_place(event, actor)
    return event


def _put_in_place(event: TimelineEvent, actor: Actor) -> None:
    """Move the one line that is out of order, with those below it that have no day of their own."""
    rows = [event if row.pk == event.pk else row for row in event.incident.events.in_use()]
    moved = [event, *takewhile(lambda row: not row.day, rows[rows.index(event) + 1 :])]
    others = [row for row in rows if row not in moved]
    if in_order(days_of(others)) and not in_order(days_of(rows)):
        place = place_of(Line(event.day, event.time, event.text), days_of(others))
        _number([*others[:place], *moved, *others[place:]], actor, "edit_event")


def move_days(incident: Incident, moves: Sequence[tuple[PartialDate, PartialDate]], actor: Actor) -> None:
    """Give the lines of each old day the new one, in the transaction that has locked the incident and corrects it."""
    rows = list(incident.events.in_use())
    was_in_order = in_order(days_of(rows))
    moved = {row: new for row in rows for old, new in moves if is_same_day(row.day, old)}
    for row, day in moved.items():
        row.day = day
    if was_in_order and not in_order(days_of(rows)):
        starts = {row: day.start or date.min for row, day in zip(rows, days_of(rows), strict=True)}
        rows.sort(key=starts.__getitem__)
    _number(rows, actor, "edit_event", {row.pk for row in moved})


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
