"""期限の暦のページ: a month with its days, one day with all that is due, and the same as a file for calendars."""

from collections import Counter, defaultdict
from collections.abc import Callable
from datetime import date
from typing import Any

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode
from django.views.decorators.http import require_GET

from disclosures.deadlines.office_days import OfficeDays
from nerima_core.common import months
from nerima_core.common.views import download
from nerima_core.common.wareki import format_date
from nerima_core.web.filters import select_box
from nerima_core.web.tasks import Calendar, Due
from nerima_core.web.tasks.queries import cancelled_dues, dues
from nerima_privacy.home.deadline_calendar.digests import merge_busy_months
from nerima_privacy.home.deadline_calendar.feed import calendar_file
from nerima_privacy.home.deadline_calendar.groups import grouped

IN_A_BOX = 4  # what a day of the month names; all of it stands on the day's own page
LATE_OF_A_SORT = 50  # overdue rows of one sort, until the calendar is filtered by that sort


@require_GET
def due_calendar(request: HttpRequest) -> HttpResponse:
    """期限の暦: a month (`?month=2024-07`) or all of one day (`?day=2024-07-03`), by sort and department."""
    today, get = timezone.localdate(), request.GET
    every = dues(request.user, today)
    found = _narrowed(every, get)
    first = months.read(get.get("month", "")) or today.replace(day=1)
    by_day: dict[date, list[Due]] = defaultdict(list)
    for due in found:
        by_day[due.day].append(due)
    late = [due for due in found if due.is_late(today)]
    shown, more = _shortened(_listed(late, get), get)
    day, office = _day(get.get("day", "")), OfficeDays()
    context = {
        "month": months.words(first),
        "weeks": [
            [_box(one, first, today, by_day.get(one, []), get) | {"is_closed": office.is_closed(one)} for one in week]
            for week in months.weeks(first)
        ],
        "previous": _address(get, month=months.before(first)),
        "this_month": _address(get, month=None),
        "next": _address(get, month=months.after(first)),
        "selects": _boxes(every, get),
        "keep_month": get.get("month", "") if months.read(get.get("month", "")) else "",
        "file": _address(get, month=None),
        "lists": [
            *([(f"{format_date(day, 'weekday')}の期限", _listed(by_day.get(day, []), get, day))] if day else []),
            *([("期限超過", shown)] if late else []),
        ],
        "day_count": len(by_day.get(day, [])) if day else 0,
        "late_count": len(late),
        "more_late": more,
    }
    return render(request, "home/due_calendar.html", context)


@require_GET
def due_calendar_file(request: HttpRequest) -> HttpResponse:
    """期限の暦のファイル: what is overdue or due from today on, as iCalendar; the filters of the page hold."""
    today = timezone.localdate()
    every = [*dues(request.user, today), *cancelled_dues(request.user, today)]
    found = [due for due in _narrowed(every, request.GET) if due.day >= today or due.is_late(today)]
    if not request.GET.get("sort"):  # whoever chooses one category wants each of its deadlines
        found = merge_busy_months(found, today, request.GET.get("department", ""))
    return download(
        calendar_file(found, request.build_absolute_uri), f"期限_{today:%Y%m%d}.ics", "text/calendar; charset=utf-8"
    )


def _narrowed(found: list[Due], asked: QueryDict) -> list[Due]:
    sort, department = asked.get("sort", ""), asked.get("department", "")
    return [due for due in found if sort in ("", due.category.code) and department in ("", *due.departments)]


def _listed(found: list[Due], asked: QueryDict, day: date | None = None) -> list[Due]:
    """Many alike are one row, which leads to one for each department, and that to each of them."""
    if asked.get("sort") and asked.get("department"):
        return found
    return grouped(found, _group_url(asked, day), by_department=bool(asked.get("sort")))


def _group_url(asked: QueryDict, day: date | None) -> Callable[[Due, str], str]:
    def url(first: Due, department: str) -> str:
        chosen = {"sort": first.category.code, "department": department or asked.get("department")}
        return reverse("due_calendar") + _address(asked, day=day.isoformat() if day else None, **chosen)

    return url


def _shortened(late: list[Due], asked: QueryDict) -> tuple[list[Due], list[tuple[str, int, str]]]:
    """The rows to show; and for each sort that has more, its label, their number and the URL that lists all."""
    if asked.get("sort"):
        return late, []
    counts: Counter[Calendar] = Counter()
    shown = []
    for due in late:
        counts[due.category] += 1
        if counts[due.category] <= LATE_OF_A_SORT:
            shown.append(due)
    hidden = {sort: count - LATE_OF_A_SORT for sort, count in counts.items() if count > LATE_OF_A_SORT}
    return shown, [(sort.label, count, _address(asked, sort=sort.code)) for sort, count in hidden.items()]


def _boxes(every: list[Due], asked: QueryDict) -> list[dict[str, Any]]:
    """What the person's own calendar holds can be chosen."""
    offered = [(one.code, one.label) for one in sorted({due.category for due in every}, key=lambda one: one.order)]
    departments = sorted({name for due in every for name in due.departments})
    return [
        select_box("sort", "種類", offered, asked.get("sort", "")),
        select_box("department", "所管課", [(name, name) for name in departments], asked.get("department", "")),
    ]


def _box(day: date, first: date, today: date, found: list[Due], asked: QueryDict) -> dict[str, Any]:
    entries = grouped(found, _group_url(asked, day), most=IN_A_BOX)
    return {
        "day": day,
        "dues": entries[:IN_A_BOX],
        "more": max(0, len(entries) - IN_A_BOX),
        "url": _address(asked, day=day.isoformat()) if found else "",
        "is_today": day == today,
        "is_late": any(due.is_late(today) for due in found),
        "is_other": day.month != first.month,
    }


def _day(text: str) -> date | None:
    try:
        return date.fromisoformat(text) if months.read(text[:7]) else None
    except ValueError:
        return None


def _address(asked: QueryDict, **changed: str | None) -> str:
    """The calendar with other parts (None: without), never with the list of another day."""
    query = {name: asked[name] for name in ("month", "sort", "department") if asked.get(name)} | changed
    return f"?{urlencode({name: text for name, text in query.items() if text})}"
