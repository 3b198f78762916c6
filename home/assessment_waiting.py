"""はじめの画面のうち、特定個人情報保護評価: what is overdue, due soon or to be done now."""

from datetime import date

from django.urls import reverse

from assessments.listing import by_urgency, narrowed
from assessments.models import AssessedWork
from assessments.standing import Standing, standings
from common.wareki import format_date
from history.memo import Memo
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import Role, User

_ROLES = {Role.CLERK, Role.HEAD, Role.OFFICE}
# What presses follows from six queries over the whole ward, is the same for everybody, and seldom changes.
_PRESSING: Memo[list[Standing]] = Memo()


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """特定個人情報保護評価 of the office, and of a department its own; none while nothing presses."""
    if "view_assessedwork" not in pending or not user.roles_today & _ROLES:
        return []
    found = _PRESSING.get(today, lambda: _pressing(today))
    if found and not rules.may_on_all(user, "view_assessedwork"):
        own = set(rules.permitted(AssessedWork.objects.all(), user, "view_assessedwork").values_list("pk", flat=True))
        found = [standing for standing in found if standing.work.pk in own]
    if not found:
        return []
    rows = [_row(standing, today) for standing in found[:SHOWN]]
    url = f"{reverse('assessed_work_list')}?state=pressing"
    return [Group("assessments", "特定個人情報保護評価", "期限", "確認", rows, len(found), url)]


def _pressing(today: date) -> list[Standing]:
    every = standings(AssessedWork.objects.as_of(today), today)
    return by_urgency(narrowed(every, {"state": "pressing"}, today), today)


def _row(standing: Standing, today: date) -> Row:
    point = standing.points[0]
    return Row(
        title=standing.work.name,
        url=standing.work.get_absolute_url(),
        detail="　".join(filter(None, [standing.departments, point.words])),
        state="accepted",
        state_words=str(point.kind.label),
        day=format_date(point.last, "short") if point.last else "",
        days_left=point.days_left(today),
    )
