"""期限の暦のファイル: iCalendar (RFC 5545), which the calendar programs of the ward read."""

from collections.abc import Callable, Iterable
from datetime import date, timedelta
from hashlib import sha256

from django.utils import timezone

from web.tasks import Due


def calendar_file(found: Iterable[Due], absolute: Callable[[str], str]) -> bytes:
    """`found` as events of whole days; `absolute` makes an address that opens from outside.

    The same deadline has the same name in every file, so that a calendar that reads a second one doubles nothing.
    """
    from icalendar import Calendar, Event, Timezone  # seldom needed, and slow to load at each start

    calendar = Calendar()
    calendar.add("prodid", "-//個人情報保護 台帳と審議//期限の暦//JA")  # released
    calendar.add("version", "2.0")
    # A calendar needs at least one component (RFC 5545 §3.6), also when nothing is due.
    calendar.add_component(Timezone.from_tzid(timezone.get_current_timezone_name(), first_date=date(2000, 1, 1)))
    for due in found:
        event, url = Event(), absolute(due.url)
        event.add("uid", sha256(f"{url} {due.category.code} {due.part}".encode()).hexdigest()[:32])
        event.add("dtstamp", timezone.now())
        event.add("dtstart", due.day)
        event.add("dtend", due.day + timedelta(days=1))
        event.add("summary", f"【{due.category.label}】{due.outside_title}")
        event.add("url", url)
        if due.department:
            event.add("location", due.department)
        calendar.add_component(event)
    return calendar.to_ical()
