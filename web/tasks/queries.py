"""What the sources hold for one user: the keys of all in one query, then the rows that are shown."""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from django.db.models import BigIntegerField, Exists, F, OuterRef, Q, QuerySet, Subquery, Value

from history.memo import Memo
from organization import rules
from organization.models import User
from web.tasks.registry import sources_for
from web.tasks.sources import Due, Task, TaskSource

_MEMO: Memo[list[Any]] = Memo()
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

    def read(self, also: Collection[int] = ()) -> tuple[dict[int, Task], str]:
        """The first tasks and those whose primary key is in `also`, by that key; and the source's note on them."""
        source, limit = self.source, self.source.limit
        if self.items is not None:
            places = enumerate(zip(self.keys, self.items, strict=True))
            items = {key.pk: item for place, (key, item) in places if not limit or place < limit or key.pk in also}
        elif also and limit and len(self.keys) > limit:
            rows = source.read(self.rows)
            items = {row.pk: row for row in rows.filter(Q(pk__in=also) | Q(pk__in=rows.values("pk")[:limit]))}
        else:
            items = {row.pk: row for row in source.read(self.rows)[:limit]}
        shown = list(items.values())
        return dict(zip(items, source.tasks(shown), strict=True)), source.note(shown)


def find(sources: Iterable[TaskSource]) -> list[Found]:
    """Those of `sources` in which something waits. Most are empty most of the time, and cost no query of their own."""
    asked = [(source, source.own_rows()) for source in sources]
    if not asked:
        return []
    first, *others = (_keys(place, *one) for place, one in enumerate(asked))
    keys: dict[int, list[Key]] = {}
    for place, pk, case, revision in first.union(*others, all=True):
        keys.setdefault(place, []).append(Key(pk, case, revision))
    found = [
        _computed(source, rows) if source.is_computed else Found(source, rows, keys[place])
        for place, (source, rows) in enumerate(asked)
        if place in keys
    ]
    return [one for one in found if one.keys]


def _keys(place: int, source: TaskSource, rows: QuerySet) -> QuerySet:
    """Of a computed source only whether there is anything to compute."""
    if source.is_computed:
        return User.objects.filter(Exists(rows), pk=source.user.pk).order_by().values_list(Value(place), *[_ZERO] * 3)
    revision: Any = _ZERO
    if source.can_return:
        trail = rows.model.history.filter(id=OuterRef("pk")).order_by("-history_id")
        revision = Subquery(trail.values("history_id")[:1])
    return rows.order_by().values_list(Value(place), F("pk"), F(source.case_field), revision)


def _computed(source: TaskSource, rows: QuerySet) -> Found:
    items = _kept(source, "tasks", lambda: [item for item in source.read(rows) if source.is_pressing(item)])
    return Found(source, rows, [Key(pk, pk) for pk in map(source.key, items)], items)


def _kept(source: TaskSource, purpose: str, read: Any) -> list[Any]:
    if not source.is_memoized:
        return list(read())
    return _MEMO.get((source.code, purpose, source.day, rules.reach(source.user)), lambda: list(read()))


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
    found: list[Due] = []
    for source in sources_for(user, day):
        if source.calendar:
            found += [due for item in _kept(source, "dates", source.calendar_items) for due in source.dates(item)]
    return sorted(found, key=lambda due: (due.day, due.category.order, due.title))
