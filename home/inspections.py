"""The dashboard's group of outsourcings whose yearly inspection is overdue."""

from datetime import date

from django.urls import reverse

from common.wareki import format_date
from history.memo import Memo
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import User
from records.inspections import Inspection, overdue_inspections
from records.models import OutsourcingVersion

ACTION = "add_supervision"
# Every outsourcing in force is read for it, and they seldom change.
_OVERDUE: Memo[list[Inspection]] = Memo()


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """Of a department its own, of the office all; one query."""
    if ACTION not in pending:
        return []
    found = _OVERDUE.get((today, rules.reach(user)), lambda: _overdue(user, today))
    rows, url = [_row(one, today) for one in found[:SHOWN]], reverse("inspection_list")
    title = "実地検査の期限を過ぎた外部委託"
    return [Group("inspections", title, "期限", "記録", rows, len(found), url)] if found else []


def _overdue(user: User, today: date) -> list[Inspection]:
    return overdue_inspections(rules.permitted(OutsourcingVersion.objects.all(), user, ACTION), today)


def _row(one: Inspection, today: date) -> Row:
    return Row(
        title=one.title,
        url=one.url,
        detail=f"{one.department}　{one.partner}",
        state="returned",
        state_words="期限超過",
        day=format_date(one.due_on, "short"),
        days_left=(one.due_on - today).days,
        step_url=one.add_url,
    )
