"""期限の暦のファイル: iCalendar (RFC 5545), which the calendar programs of the ward read."""

from collections.abc import Callable, Iterable
from datetime import date, datetime, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

from django.db.models import Max
from django.utils import timezone

from nerima_core.history.models import Link
from nerima_core.web.tasks import Due

if TYPE_CHECKING:
    from icalendar import Event

_FIRST_DAY = date(2000, 1, 1)


def calendar_file(found: Iterable[Due], absolute: Callable[[str], str]) -> bytes:
    """Return `found` as events; `absolute` makes a URL that opens from outside.

    A deadline has the same UID in every file, so that a calendar that reads a second one doubles nothing.
    """
    from icalendar import Calendar, Event, Timezone  # seldom needed, and slow to load at each start

    calendar = Calendar()
    calendar.add("prodid", "-//個人情報保護 台帳と審議//期限の暦//JA")  # released
    calendar.add("version", "2.0")
    # A calendar needs at least one component (RFC 5545 §3.6), also when nothing is due.
    calendar.add_component(Timezone.from_tzid(timezone.get_current_timezone_name(), first_date=_FIRST_DAY))
    sequence = _sequence()
    for due in found:
        url = absolute(due.url)
        event = Event()
        event.add("uid", _uid(due, absolute))
        event.add("sequence", sequence)
        event.add("dtstamp", timezone.now())
        _add_times(event, due)
        if due.is_cancelled:
            event.add("status", "CANCELLED")
        event.add("summary", f"【{due.category.label}】{due.outside_title or due.department}")
        event.add("url", url)
        event.add("description", f"{url}\n{due.description}".strip())
        if location := due.place or due.department:
            event.add("location", location)
        calendar.add_component(event)
    return calendar.to_ical()


def _uid(due: Due, absolute: Callable[[str], str]) -> str:
    subject = absolute(due.url)
    if due.identity:
        subject = absolute("/") + due.identity
    return sha256(f"{subject} {due.category.code} {due.part}".encode()).hexdigest()[:32]


def _sequence() -> int:
    """Return a number that rises whenever an event can have moved: with each write, and with each day.

    Most deadlines are computed from several rows and settings, so no single row could count their revisions.
    """
    writes: int = Link.objects.aggregate(last=Max("sequence", default=0))["last"]
    return writes + (timezone.localdate() - _FIRST_DAY).days


def _add_times(event: Event, due: Due) -> None:
    """Only an appointment with an hour makes its reader busy."""
    if due.starts_at is None:
        event.add("dtstart", due.day)
        event.add("dtend", due.day + timedelta(days=1))
        event.add("transp", "TRANSPARENT")
        return
    zone = timezone.get_current_timezone()
    event.add("dtstart", datetime.combine(due.day, due.starts_at, zone))
    if due.ends_at and due.ends_at > due.starts_at:
        event.add("dtend", datetime.combine(due.day, due.ends_at, zone))
    event.add("transp", "TRANSPARENT" if due.is_cancelled else "OPAQUE")
