"""What the sources hold for one user: how many in one query, then the rows that are shown."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, TypeVar

from django.db.models import Count, Exists, OuterRef, Q, QuerySet, Subquery, Value
from django.utils import timezone

from common import municipality
from history.memo import Memo
from organization import rules
from organization.models import User
from web.tasks.registry import sources_for
from web.tasks.sources import USERS_A_DAY, Due, Task, TaskSource

T = TypeVar("T")
_MEMOS: dict[str, Memo[Any]] = defaultdict(lambda: Memo(room=USERS_A_DAY))


@dataclass(frozen=True)
class Found:
    """What waits in one source. There may be thousands, so only a computed source has its `items` at hand."""

    source: TaskSource
    rows: QuerySet
    total: int
    items: list[Any] | None = None

    def read(self, limit: int) -> list[Task]:
        """The first tasks."""
        purpose = self.source.code, min(limit, self.total)
        return _kept(self.source, purpose, lambda: self._tasks(list(self._in_order()[:limit])))

    def read_all(self) -> list[tuple[Any, Task | None]]:
        """Every item with its task; None where it is as yet only in the calendar."""
        rows = self._in_order()
        if isinstance(rows, QuerySet) and self.source.can_return and hasattr(rows.model.history.model, "status"):
            before = rows.model.history.filter(~Q(status=OuterRef("status")), id=OuterRef("pk")).order_by("-history_id")
            rows = rows.annotate(turn=Subquery(before.values("history_id")[:1]))  # a new one with each change of state
        items = list(rows)
        pressing = [item for item in items if self.source.is_pressing(item)]
        ahead = [(item, None) for item in items if not self.source.is_pressing(item)]
        return [*zip(pressing, self._tasks(pressing), strict=True), *ahead]

    def _in_order(self) -> QuerySet | list[Any]:
        if self.items is not None:
            return self.items
        rows: QuerySet = self.source.read(self.rows)
        if not self.source.can_return:
            return rows
        trail = rows.model.history.filter(id=OuterRef("pk")).order_by("-history_id")
        return rows.annotate(arrived_at=Subquery(trail.values("history_date")[:1]))

    def _tasks(self, items: list[Any]) -> list[Task]:
        """Each with what it leaves to its source."""
        source, tasks = self.source, []
        for item, task in zip(items, source.tasks(items), strict=True):
            fields: dict[str, Any] = {"verb": task.verb or source.verb, "button": task.button or source.button}
            if arrived_at := getattr(item, "arrived_at", None):
                fields["since"] = timezone.localdate(arrived_at)
            if not source.counted_in and not task.verb:
                is_late = source.late_verb and task.countdown and task.countdown.days < 0
                fields |= {"verb": source.late_verb, "button": source.late_button, "is_awaited": not is_late}
            tasks.append(replace(task, **fields))
        return tasks


def find(sources: Iterable[TaskSource], *, ahead: bool = False) -> list[Found]:
    """Those of `sources` in which something waits. Most are empty most of the time, and cost no query of their own.

    `ahead`: with the items that are as yet only in the calendar.
    """
    sources = list(sources)
    probes = {source: probe for source in sources if (probe := source.probe()) is not None}
    rows = {source: source.own_rows() for source in sources if source not in probes}
    stored = {source: own for source, own in rows.items() if not source.is_computed}
    totals = _count(stored | {one: User.objects.filter(Exists(its), pk=one.user.pk) for one, its in probes.items()})
    probed = {source: source.own_rows() for source in probes if totals.pop(source, 0)}
    totals |= _count({source: own for source, own in probed.items() if not source.is_computed})
    found = {
        source: _computed(source, own, ahead) if source.is_computed else Found(source, own, totals.get(source, 0))
        for source, own in (rows | probed).items()
    }
    return [found[source] for source in sources if source in found and found[source].total]


def _count(rows: dict[TaskSource, QuerySet]) -> dict[TaskSource, int]:
    """One query."""
    sources, total = list(rows), Count("pk", distinct=True)
    parts = [its.order_by().values(nth=Value(nth)).annotate(total=total) for nth, its in enumerate(rows.values())]
    return {sources[one["nth"]]: one["total"] for one in parts[0].union(*parts[1:], all=True)} if parts else {}


def _computed(source: TaskSource, rows: QuerySet, ahead: bool) -> Found:
    def every() -> list[Any]:
        return _kept(source, "items", lambda: source.read(rows))  # sources of one memo share them

    def pressing() -> list[Any]:
        return [item for item in every() if source.is_pressing(item)]

    items = every() if ahead and source.calendar else _kept(source, source.code, pressing)
    return Found(source, rows, len(items), items)


def _kept(source: TaskSource, purpose: Hashable, read: Callable[[], T]) -> T:
    if not source.memo:
        return read()
    key = purpose, source.day, rules.reach(source.user), municipality.last_read()
    found: T = _MEMOS[source.memo].get(key, read, trail=source.shared("trail", dict))
    return found


def offered(user: User, day: date) -> list[TaskSource]:
    """The sources in which anything can wait for `user`."""
    return [source for source in sources_for(user, day) if source.is_on() and source.is_offered()]


def dues(user: User, day: date) -> list[Due]:
    """Everything that is open on `day` and has a date, in the order of the dates."""
    found = [due for source in sources_for(user, day) for due in _dates(source)]
    return sorted(found, key=lambda due: (due.day, due.category.order, due.title))


def _dates(source: TaskSource) -> list[Due]:
    if not (source.is_on() and source.is_in_calendar()):
        return []
    found = _kept(source, "dates", lambda: [due for item in source.calendar_items() for due in source.dates(item)])
    return [replace(due, is_legal=True) for due in found] if source.is_legal else found
