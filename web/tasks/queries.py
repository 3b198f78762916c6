"""What the sources hold for one user: the keys of all in one query, then the rows that are shown."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import islice
from typing import Any, TypeVar

from django.db.models import BigIntegerField, Exists, F, OuterRef, Q, QuerySet, Subquery, Value

from common import municipality
from history.memo import Memo
from organization import rules
from organization.models import User
from web.tasks.registry import sources_for
from web.tasks.sources import Due, Task, TaskSource

T = TypeVar("T")
_MEMOS: dict[str, Memo[Any]] = defaultdict(Memo)
_Key = tuple[int, int, int, int]  # the place of its source, its primary key, that of its case, its revision
_ZERO = Value(0, BigIntegerField())


@dataclass(frozen=True)
class Found:
    """What waits in one source. There may be thousands, so a task is no object of its own until it is read.

    revisions  by primary key: the row's last history row where it can return, else 0
    cases      the primary keys of their cases
    items      those of a computed source, in their order
    """

    source: TaskSource
    rows: QuerySet
    revisions: dict[int, int]
    cases: Collection[int]
    items: dict[int, Any] | None = None

    @property
    def name(self) -> str:
        """Tells apart sources of one code."""
        return f"{self.source.code}:{self.rows.model._meta.model_name}"

    def read(self, also: Sequence[int] = ()) -> tuple[dict[int, Task], str]:
        """The first tasks and those whose primary key is in `also`, by that key; and the source's note on them."""
        limit = self.source.limit or len(self.revisions)
        beyond = tuple(also) if len(self.revisions) > limit else ()
        if self.items is not None:
            return self._lines({pk: self.items[pk] for pk in [*islice(self.items, limit), *beyond]})
        return _kept(self.source, beyond, lambda: self._lines({row.pk: row for row in self._first(limit, beyond)}))

    def _first(self, limit: int, also: Sequence[int]) -> QuerySet:
        rows: QuerySet = self.source.read(self.rows)
        return rows.filter(Q(pk__in=also) | Q(pk__in=rows.values("pk")[:limit])) if also else rows[:limit]

    def _lines(self, items: dict[int, Any]) -> tuple[dict[int, Task], str]:
        shown = list(items.values())
        return dict(zip(items, self.source.tasks(shown), strict=True)), self.source.note(shown)


def find(sources: Iterable[TaskSource]) -> list[Found]:
    """Those of `sources` in which something waits. Most are empty most of the time, and cost no query of their own."""
    sources = list(sources)
    probes = {source: probe for source in sources if (probe := source.probe()) is not None}
    rows = {source: source.own_rows() for source in sources if source not in probes}
    keys = _fetch(rows, probes)
    probed = {source: source.own_rows() for source in probes if keys.pop(source, None)}
    keys |= _fetch({source: own for source, own in probed.items() if not source.is_computed}, {})
    rows |= probed
    computed = {source: _computed(source, own) for source, own in rows.items() if source.is_computed}
    found = computed | {source: _stored(source, rows[source], its) for source, its in keys.items()}
    return [found[source] for source in sources if source in found and found[source].revisions]


def _fetch(rows: dict[TaskSource, QuerySet], probes: dict[TaskSource, QuerySet]) -> dict[TaskSource, list[_Key]]:
    """One query: the keys of `rows`, and one meaningless key for each of `probes` that has a row."""
    sources, keys = [*rows, *probes], defaultdict(list)
    parts = [
        _keys(Value(place), source, rows[source]) if source in rows else _any(Value(place), source, probes[source])
        for place, source in enumerate(sources)
    ]
    for key in parts[0].union(*parts[1:], all=True) if parts else ():
        keys[sources[key[0]]].append(key)
    return keys


def _keys(place: Value, source: TaskSource, rows: QuerySet) -> QuerySet:
    revision: Any = _ZERO
    if source.can_return:
        trail = rows.model.history.filter(id=OuterRef("pk")).order_by("-history_id")
        revision = Subquery(trail.values("history_id")[:1])
    return rows.order_by().values_list(place, F("pk"), F(source.case_field), revision)


def _any(place: Value, source: TaskSource, rows: QuerySet) -> QuerySet:
    return User.objects.filter(Exists(rows), pk=source.user.pk).order_by().values_list(place, _ZERO, _ZERO, _ZERO)


def _stored(source: TaskSource, rows: QuerySet, keys: list[_Key]) -> Found:
    _, pks, cases, revisions = zip(*keys, strict=True)
    return Found(source, rows, dict(zip(pks, revisions, strict=True)), cases)


def _computed(source: TaskSource, rows: QuerySet) -> Found:
    def pressing() -> dict[int, Any]:
        items = _kept(source, "items", lambda: source.read(rows))  # sources of one memo share them
        return {source.key(item): item for item in items if source.is_pressing(item)}

    items = _kept(source, source.code, pressing)
    return Found(source, rows, dict.fromkeys(items, 0), items.keys(), items)


def _kept(source: TaskSource, purpose: Hashable, read: Callable[[], T]) -> T:
    if not source.memo:
        return read()
    key = purpose, source.day, rules.reach(source.user), municipality.last_read()
    found: T = _MEMOS[source.memo].get(key, read, trail=source.shared("trail", dict))
    return found


def offered(user: User, day: date) -> list[TaskSource]:
    """The sources in which anything can wait for `user`."""
    return [source for source in sources_for(user, day) if source.is_offered()]


def counts(found: Iterable[Found]) -> dict[str, int]:
    """How many cases wait in each of the menu's lists."""
    cases: dict[tuple[str, Any], set[int]] = defaultdict(set)
    for one in found:
        if page := one.source.counted_in:
            model, field = one.rows.model, one.source.case_field
            cases[page, model if field == "pk" else model._meta.get_field(field).related_model].update(one.cases)
    totals: Counter[str] = Counter()
    for (page, _), pks in cases.items():
        totals[page] += len(pks)
    return dict(totals)


def dues(user: User, day: date) -> list[Due]:
    """Everything that is open on `day` and has a date, in the order of the dates."""
    found = [due for source in sources_for(user, day) for due in _dates(source)]
    return sorted(found, key=lambda due: (due.day, due.category.order, due.title))


def _dates(source: TaskSource) -> list[Due]:
    if not source.is_in_calendar():
        return []
    return _kept(source, "dates", lambda: [due for item in source.calendar_items() for due in source.dates(item)])
