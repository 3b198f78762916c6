"""What the sources hold for one user: the keys of all in one query, then the rows that are shown."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple, TypeVar

from django.db.models import BigIntegerField, Exists, F, OuterRef, Q, QuerySet, Subquery, Value

from common import municipality
from history.memo import Memo
from organization import rules
from organization.models import User
from web.tasks.registry import sources_for
from web.tasks.sources import Due, Task, TaskSource

T = TypeVar("T")
_MEMOS: dict[str, Memo[Any]] = defaultdict(Memo)
_ZERO = Value(0, BigIntegerField())


class Key(NamedTuple):
    """One task of a source. `revision` is the row's last history row where it can return, else 0."""

    pk: int
    case: int
    revision: int = 0


@dataclass(frozen=True)
class Found:
    """What waits in one source. `items` are those of a computed source, in the order of `keys`."""

    source: TaskSource
    rows: QuerySet
    keys: list[Key]
    items: list[Any] | None = None

    @property
    def name(self) -> str:
        """Tells apart sources of one code."""
        return f"{self.source.code}:{self.rows.model._meta.model_name}"

    def read(self, also: Sequence[int] = ()) -> tuple[dict[int, Task], str]:
        """The first tasks and those whose primary key is in `also`, by that key; and the source's note on them."""
        limit = self.source.limit or len(self.keys)
        if self.items is not None:
            places = enumerate(zip(self.keys, self.items, strict=True))
            return self._lines({key.pk: item for place, (key, item) in places if place < limit or key.pk in also})
        beyond = tuple(also) if len(self.keys) > limit else ()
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
    found = (
        _computed(source, rows[source]) if source.is_computed else Found(source, rows[source], keys.get(source, []))
        for source in sources
        if source in rows
    )
    return [one for one in found if one.keys]


def _fetch(rows: dict[TaskSource, QuerySet], probes: dict[TaskSource, QuerySet]) -> dict[TaskSource, list[Key]]:
    """One query: the keys of `rows`, and one meaningless key for each of `probes` that has a row."""
    sources, keys = [*rows, *probes], defaultdict(list)
    parts = [
        _keys(Value(place), source, rows[source]) if source in rows else _any(Value(place), source, probes[source])
        for place, source in enumerate(sources)
    ]
    for place, pk, case, revision in parts[0].union(*parts[1:], all=True) if parts else ():
        keys[sources[place]].append(Key(pk, case, revision))
    return keys


def _keys(place: Value, source: TaskSource, rows: QuerySet) -> QuerySet:
    revision: Any = _ZERO
    if source.can_return:
        trail = rows.model.history.filter(id=OuterRef("pk")).order_by("-history_id")
        revision = Subquery(trail.values("history_id")[:1])
    return rows.order_by().values_list(place, F("pk"), F(source.case_field), revision)


def _any(place: Value, source: TaskSource, rows: QuerySet) -> QuerySet:
    return User.objects.filter(Exists(rows), pk=source.user.pk).order_by().values_list(place, _ZERO, _ZERO, _ZERO)


def _computed(source: TaskSource, rows: QuerySet) -> Found:
    items = [item for item in _kept(source, "items", lambda: source.read(rows)) if source.is_pressing(item)]
    return Found(source, rows, [Key(pk, pk) for pk in map(source.key, items)], items)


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
    cases = set()
    for one in found:
        if page := one.source.counted_in:
            model, field = one.rows.model, one.source.case_field
            model = model if field == "pk" else model._meta.get_field(field).related_model
            cases |= {(page, model, key.case) for key in one.keys}
    return dict(Counter(page for page, _, _ in cases))


def dues(user: User, day: date) -> list[Due]:
    """Everything that is open on `day` and has a date, in the order of the dates."""
    found = [due for source in sources_for(user, day) for due in _dates(source)]
    return sorted(found, key=lambda due: (due.day, due.category.order, due.title))


def _dates(source: TaskSource) -> list[Due]:
    if not source.is_in_calendar():
        return []
    return _kept(source, "dates", lambda: [due for item in source.calendar_items() for due in source.dates(item)])
