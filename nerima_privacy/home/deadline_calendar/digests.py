"""Keeps a calendar file readable by merging a busy category's deadlines into one event per month."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date

from django.urls import reverse

from nerima_core.common import months
from nerima_core.common.wareki import format_date
from nerima_core.web.tasks import Calendar, Due
from nerima_core.web.tasks.sources import MANY

MOST_IN_A_FILE = 24  # deadlines per category, above which they are merged
_MOST_LISTED = 50


def merge_busy_months(dues: Sequence[Due], today: date, department: str = "") -> list[Due]:
    """Return `dues` sorted by day, merging a category's deadlines into one entry per month where there are many.

    Overdue deadlines are merged separately. Legal deadlines and events are never merged.
    """
    totals = Counter(due.category for due in dues)
    entries = []
    by_month: dict[tuple[Calendar, date | None], list[Due]] = defaultdict(list)
    for due in dues:
        if due.is_legal or due.is_event:
            entries.append(due)
        elif due.is_late(today):
            by_month[due.category, None].append(due)
        else:
            by_month[due.category, due.day.replace(day=1)].append(due)
    for (category, month), members in by_month.items():
        if len(members) > MANY or totals[category] > MOST_IN_A_FILE:
            entries.append(_digest(members, month, today, department))
        else:
            entries += members
    return sorted(entries, key=lambda due: due.day)


def _digest(members: Sequence[Due], month: date | None, today: date, department: str) -> Due:
    """Merge `members` into one calendar entry, dated on the earliest of their days.

    `month` is None for overdue deadlines, whose entry is dated today so that it is seen.
    """
    category = members[0].category
    query = {"sort": category.code}
    if department:
        query["department"] = department
    if month:
        query["month"] = f"{month:%Y-%m}"
        title = f"{months.words(month)}の期限 {len(members):,}件"
        day = min(due.day for due in members)
    else:
        title = f"期限超過 {len(members):,}件"
        day = today
    lines = [f"{format_date(due.day)}　{due.outside_title}　{due.department}" for due in members[:_MOST_LISTED]]
    if rest := members[_MOST_LISTED:]:
        lines.append(f"ほか{len(rest):,}件")
    url = reverse("due_calendar", query=query)
    return Due(day, category, title, url, outside_title=title, description="\n".join(lines))
