"""Keeps a calendar file readable: where one category has many deadlines, a month's are one event."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date

from django.urls import reverse

from nerima_core.common import months
from nerima_core.common.wareki import format_date
from nerima_core.web.tasks import Calendar, Due
from nerima_core.web.tasks.sources import MANY

MOST_IN_A_FILE = 24  # of one category
_MOST_LISTED = 50


def digested(dues: Sequence[Due], today: date, department: str = "") -> list[Due]:
    """Return `dues` with the crowded months joined. Legal deadlines and appointments always stay apart."""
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
    """Put a month's deadlines on the first of their days, and the overdue ones on today, where they are seen."""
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
