"""Queries task sources in stages: whether they have any open rows, how many one user has, then the rows to show."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, lru_cache, partial
from typing import Any

from django.db.models import Count, Model, OuterRef, Q, QuerySet, Subquery, Value

from nerima_core.common import municipality
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.rechecks.results import RecheckResult
from nerima_core.history.result_cache import ExistenceCache, ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.tasks.keys import case_key_of
from nerima_core.web.tasks.registry import sources_for
from nerima_core.web.tasks.sources import USERS_A_DAY, Due, Task, TaskSource, row_of
from nerima_core.web.tasks.start_dates import last_written, local_day

# A case key has no history, but its erasure is also written to its case, which invalidates the cached tasks.
# A recheck's result only says which rows need no comparison.
IGNORED_TABLES = [CaseKey._meta.db_table, RecheckResult._meta.db_table]
_MEMOS: dict[str, ResultCache[Any]] = defaultdict(lambda: ResultCache(ignoring=IGNORED_TABLES, room=USERS_A_DAY))
_TOTALS: ResultCache[dict[Hashable, int]] = ResultCache(room=USERS_A_DAY)
_ANSWERS = ExistenceCache(room=USERS_A_DAY)


@dataclass(frozen=True)
class OpenTasks:
    """The open to-dos of one TaskSource: their total, and a lazy way to read them.

    There may be thousands, so `items` is loaded only for a source that selects its to-dos in Python (`is_computed`).
    """

    source: TaskSource
    rows: Callable[[], QuerySet]  # lazy, so that the queryset is not built when the tasks are cached
    total: int
    items: list[Any] | None = None

    def read(self, limit: int) -> list[Task]:
        """Return the first `limit` tasks."""
        if self.items is not None:  # no query reads these items, so the cache would never be invalidated
            return self._tasks(self.items[:limit])
        purpose = self.source.code, min(limit, self.total)
        return _cached_if_memo(self.source, purpose, lambda: self._tasks(list(self._in_order()[:limit])))

    def read_all(self) -> list[tuple[Any, Task | None]]:
        """Return (item, task) for every item. The task is None for an item that so far appears only in the calendar."""
        rows = self._in_order()
        if isinstance(rows, QuerySet) and self.source.can_return and hasattr(rows.model.history.model, "status"):
            before = rows.model.history.filter(~Q(status=OuterRef("status")), id=OuterRef("pk")).order_by("-history_id")
            rows = rows.annotate(turn=Subquery(before.values("history_id")[:1]))  # changes with each change of status
        items = list(rows)
        pressing = [item for item in items if self.source.is_pressing(item)]
        ahead = [(item, None) for item in items if not self.source.is_pressing(item)]
        return [*zip(pressing, self._tasks(pressing), strict=True), *ahead]

    def _in_order(self) -> QuerySet | list[Any]:
        if self.items is not None:
            return self.items
        rows = _with_arrival(self.source, self.rows())
        if self.source.can_return:
            model: type = rows.model
            rows = rows.annotate(arrived_at=last_written(model))
        ordered: QuerySet = self.source.read(rows)
        return ordered

    def _tasks(self, items: list[Any]) -> list[Task]:
        """Build the items' tasks, filling in the source's defaults for verb, button, keys and start date."""
        source, tasks = self.source, []
        for item, task in zip(items, source.tasks(items), strict=True):
            fields: dict[str, Any] = {"verb": task.verb or source.verb, "button": task.button or source.button}
            fields["key"], fields["case"] = _keys(source, row_of(item), task)
            fields["since"] = task.since or _since(source, row_of(item), task)
            if not source.counted_in and not task.verb:
                is_late = source.late_verb and task.countdown and task.countdown.days < 0
                fields |= {"verb": source.late_verb, "button": source.late_button, "is_awaited": not is_late}
            fields["button"] = fields["button"] or fields["verb"].removesuffix("する")
            tasks.append(replace(task, **fields))
        return tasks


def _with_arrival(source: TaskSource, rows: QuerySet) -> QuerySet:
    arrival = source.arrival(rows.model)
    if arrival is not None:
        rows = rows.annotate(arose_at=arrival)
    return rows


def _keys(source: TaskSource, row: Model | None, task: Task) -> tuple[str, str]:
    """Return the key that identifies a to-do, and the key of the case, such as an incident, that it belongs to.

    A to-do without a row is by default a case of its own.
    """
    if row is None:
        key = task.key or f"{source.code}:{task.url}"
        return key, task.case or key
    return task.key or source.key_of(row), task.case or case_key_of(row, source.case_field)


def _since(source: TaskSource, row: Model | None, task: Task) -> date | None:
    arose_at = getattr(row, "arose_at", None)
    if source.arose and arose_at:
        return local_day(arose_at)
    if arrived_at := getattr(row, "arrived_at", None):
        return local_day(arrived_at)
    if task.day and not task.countdown:
        return task.day
    return local_day(arose_at)


def find(sources: Iterable[TaskSource], *, ahead: bool = False) -> list[OpenTasks]:
    """Return an OpenTasks for each of the sources in which its user has open tasks.

    With `ahead`, items that so far appear only in the calendar are included.
    """
    sources = list(sources)
    left = {source for its in open_by_module(sources).values() for source in its}
    return find_own([source for source in sources if source in left], ahead=ahead)


def open_by_module(sources: Iterable[TaskSource]) -> dict[str, list[TaskSource]]:
    """Return the sources that may have open tasks for any user, grouped by `memo_group`.

    Most sources are empty most of the time, so this check is cached and shared by all users.
    """
    sources = list(sources)
    if not sources:
        return {}
    probes = {source: _probe_of(source) for source in sources if source.has_rows and source.is_on()}
    found = _ANSWERS.with_rows(list(probes.values()), sources[0].trail)
    by_module: dict[str, list[TaskSource]] = defaultdict(list)
    for source in sources:
        if source not in probes or probes[source] in found:
            by_module[source.memo_group].append(source)
    return by_module


def cache_key_of(group: Sequence[TaskSource]) -> Hashable:
    """Return the key under which to cache what these sources of one user read.

    Colleagues get the same key only if every source is shared, and all their roles and departments are the same.
    """
    user = group[0].user
    person = None if all(source.is_shared for source in group) else (user.pk, frozenset(user.writer_ids_today))
    return person, rules.reach(user), group[0].day, municipality.last_read(), *(source.key for source in group)


def _probe_of(source: TaskSource) -> QuerySet:
    options = source.options | source.probe_options()
    kind: type = type(source)
    return _probe(kind, tuple(options.items()), source.day, municipality.last_read())


@lru_cache(maxsize=512)  # building a probe query takes longer than running it
def _probe(kind: type, options: tuple[tuple[str, object], ...], day: date, town: Hashable) -> QuerySet:
    source: TaskSource = kind(User(), day, {}, **dict(options))
    return source.probe()


def find_own(sources: list[TaskSource], *, ahead: bool = False, key: Hashable = None) -> list[OpenTasks]:
    """Return an OpenTasks for each source in which its user has open tasks, without first probing for empty sources.

    If `key` is given, the counts are cached under it, since most edits change none of them.
    """
    own = {source: cache(source.own_rows) for source in sources}
    count = partial(_count, [source for source in sources if source.has_rows], own)
    totals = _TOTALS.get(key, count, sources[0].trail) if key else count()
    found = [
        _computed(source, own[source], ahead)
        if source.is_computed
        else OpenTasks(source, own[source], totals[source.key])
        for source in sources
        if totals.get(source.key) or not source.has_rows
    ]
    return [one for one in found if one.total]


def find_blocked(sources: list[TaskSource]) -> list[OpenTasks]:
    """Return an OpenTasks for each to-do source with work that waits for a user account to be created."""
    rows = {source: cache(source.blocked_rows) for group in open_by_module(sources).values() for source in group}
    totals = _count(list(rows), rows)
    return [OpenTasks(source, rows[source], totals[source.key]) for source in rows if totals.get(source.key)]


def _count(sources: list[TaskSource], own: Mapping[TaskSource, Callable[[], QuerySet]]) -> dict[Hashable, int]:
    """Return a dict from each source's key to its number of rows, using one query."""
    total = Count("pk", distinct=True)
    parts = [own[one]().order_by().values(nth=Value(nth)).annotate(total=total) for nth, one in enumerate(sources)]
    if not parts:
        return {}
    rows = parts[0].union(*parts[1:], all=True).order_by()  # else Django applies the first model's ordering
    return {sources[row["nth"]].key: row["total"] for row in rows}


def _computed(source: TaskSource, rows: Callable[[], QuerySet], ahead: bool) -> OpenTasks:
    read = partial(_cached_if_memo, source, "items", lambda: source.read(_with_arrival(source, rows())))
    # Sources with the same `memo` share their items. They are in one group, so the first has already told the home
    # page's cache what was read.
    items = source.shared(f"items of {source.memo}", read) if source.memo else read()
    if not (ahead and source.calendar):
        items = [item for item in items if source.is_pressing(item)]
    return OpenTasks(source, rows, len(items), items)


def _cached_if_memo[T](source: TaskSource, purpose: Hashable, read: Callable[[], T]) -> T:
    if not source.memo:
        return read()
    key = purpose, source.day, rules.reach(source.user), municipality.last_read()
    found: T = _MEMOS[source.memo].get(key, read, trail=source.trail)
    return found


def sources_offered_to(user: User, day: date) -> list[TaskSource]:
    """Return the enabled task sources that can have tasks for the user."""
    return [source for source in sources_for(user, day) if source.is_on() and source.is_offered()]


def dues(user: User, day: date) -> list[Due]:
    """Return the user's calendar entries for everything that is open on `day`, sorted by date."""
    sources = [source for source in sources_for(user, day) if source.is_on() and source.is_in_calendar()]
    by_module = open_by_module(source for source in sources if not source.has_later_dates)
    groups = [*by_module.items(), *((source.code, [source]) for source in sources if source.has_later_dates)]
    found: list[Due] = []
    for name, group in groups:
        found += _MEMOS[f"dates of {name}"].get(cache_key_of(group), partial(_dates, group), trail=group[0].trail)
    return sorted(found, key=lambda due: (due.day, due.category.order, due.title))


def cancelled_dues(user: User, day: date) -> list[Due]:
    """Return the user's cancelled calendar entries, which a calendar file must mark as cancelled."""
    sources = [source for source in sources_for(user, day) if source.is_on() and source.is_in_calendar()]
    return [
        replace(due, is_cancelled=True, outside_title=f"（中止）{due.outside_title}")
        for source in sources
        for item in source.cancelled_items()
        for due in source.outside_dates(item)
    ]


def _dates(sources: list[TaskSource]) -> list[Due]:
    return [due for source in sources for due in _cached_if_memo(source, "dates", partial(_read_dates, source))]


def _read_dates(source: TaskSource) -> list[Due]:
    return [
        replace(due, is_legal=source.is_legal) for item in source.calendar_items() for due in source.outside_dates(item)
    ]
