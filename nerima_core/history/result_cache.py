"""Keeps a result in this process until something that it was read from changes.

The audit trail says when: every write to a tracked table appends a link, in the order of the commits. So a kept result
is never stale, on any host, and nobody has to invalidate it.
"""

from collections.abc import Callable, Collection, Hashable
from contextvars import ContextVar
from functools import cache, lru_cache
from typing import Any, NamedTuple
from weakref import WeakSet

from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import BooleanField, Exists, QuerySet
from django.db.models.expressions import RawSQL

from nerima_core.history import chain
from nerima_core.history.links import Link
from nerima_core.history.point_in_time import IS_READING_PAST
from nerima_core.history.query_dependencies import Position, by_trail, changed_by, named_in

_MOST_LINKS = 1000  # after more changes than these, computing again is as cheap as reading them
_MOST_COMPARED = 10  # likewise, of the changes to its own tables
# Untracked tables that no longer change once the database is set up.
CONSTANT_TABLES: set[str] = set()
# The tables and columns read for the innermost result that is being looked up.
_READ: ContextVar[set[tuple[str, str]]] = ContextVar("memo_read")
_ALL: WeakSet[ResultCache] = WeakSet()


class _Kept(NamedTuple):
    position: Position | None  # None: not to be kept
    columns: dict[str, set[str] | None]  # by table as links name it; None: all
    result: Any
    read: set[tuple[str, str]]  # as the database names them


class ResultCache[T]:
    """Results by key. Callers must not modify them.

    A result depends on the columns that its queries name, and on rows being added to or deleted from their tables.
    One that read an untracked table is not kept. One that is computed from other kept results has their columns too.
    """

    def __init__(self, ignoring: Collection[str] = (), room: int = 128) -> None:
        """`ignoring`: untracked tables whose changes cannot change a result. `room`: how many results are kept."""
        self._ignoring, self._room = set(ignoring), room
        self._kept: dict[Hashable, _Kept] = {}
        _ALL.add(self)

    @staticmethod
    def forget_all() -> None:
        """Empty every memo, so that the bench can measure a process's first visit of the day."""
        for memo in _ALL:
            memo._kept.clear()

    def get(self, key: Hashable, compute: Callable[[], T], trail: dict[int, Any] | None = None) -> T:
        """The kept result after one query, or else that of `compute`.

        Calls that share a dict `trail`, as those of one page that writes nothing may, share that query.
        """
        if connection.unlinked:  # type: ignore[attr-defined]  # this transaction's writes have no links yet
            return compute()
        if IS_READING_PAST.get():
            return compute()
        with _READ.set(set()):
            kept, last = _advanced(self._kept.pop(key, None), {} if trail is None else trail)
            kept = kept or _computed(compute, last, self._ignoring)
        self._keep(key, kept)
        return kept.result

    def _keep(self, key: Hashable, kept: _Kept) -> None:
        _READ.get(set()).update(kept.read)
        if kept.position is not None:
            self._kept[key] = kept  # it was taken out before, so the dict is in the order of use
        if len(self._kept) > self._room:
            self._kept.pop(next(iter(self._kept)), None)


class Probes(ResultCache[bool]):
    """Which of many querysets have rows. Each answer is kept by itself, and the outdated ones take one query."""

    def with_rows(self, probes: Collection[QuerySet], trail: dict[int, Any]) -> set[QuerySet]:
        """An answer is found again by its queryset object, so callers keep those."""
        if connection.unlinked or IS_READING_PAST.get():  # type: ignore[attr-defined]
            return _with_rows(probes)
        with _READ.set(set()):
            before = {one: self._kept.pop(one, None) for one in probes}
            # The oldest first: the links that are read for it serve all others.
            now = {one: _advanced(before[one], trail) for one in sorted(before, key=lambda one: _sequence(before[one]))}
            found = _with_rows([one for one, (kept, _) in now.items() if kept is None])
        answers = {
            one: kept or (before[one] or _unasked(one, last))._replace(result=one in found)
            for one, (kept, last) in now.items()
        }
        for one, kept in answers.items():
            self._keep(one, kept._replace(position=kept.position and now[one][1]))
        return {one for one, kept in answers.items() if kept.result}


def _with_rows(probes: Collection[QuerySet]) -> set[QuerySet]:
    if not probes:
        return set()
    (found,) = ContentType.objects.order_by().values_list(*map(_exists, probes))[:1]  # any table that has a row
    return {one for one, has_rows in zip(probes, found, strict=True) if has_rows}


@lru_cache(maxsize=512)
def _exists(probe: QuerySet) -> RawSQL:
    """A probe is the same all day and for all users, and writing its SQL takes longer than running it."""
    try:
        sql, params = Exists(probe).query.sql_with_params()
    except EmptyResultSet:
        return RawSQL("FALSE", [], BooleanField())
    return RawSQL(f"EXISTS({sql})", params, BooleanField())  # noqa: S611  Django's own SQL, with its parameters apart


def _unasked(probe: QuerySet, last: Position | None) -> _Kept:
    return _kept(None, set(named_in(_exists(probe).sql)), last, set())


def _sequence(kept: _Kept | None) -> int:
    return kept.position.sequence if kept and kept.position else 0


def _advanced(kept: _Kept | None, trail: dict[int, Any]) -> tuple[_Kept | None, Position | None]:
    """`kept` unless what it has read has changed since, and the end of the trail."""
    first = _sequence(kept)
    if first not in trail and first and (covering := [one for key, one in trail.items() if 0 < key < first and one]):
        trail[first] = [link for link in covering[0] if link.sequence >= first] or covering[0][:1]
    if first not in trail:
        # All who share `trail` see the same end, or a result could be marked as newer than one of its parts.
        ends = [link.sequence for since in trail.values() for link in since[:1]]
        links = _links().filter(sequence__lte=ends[0]) if ends else _links()
        newer = links.filter(sequence__gte=first)[:_MOST_LINKS] if first else []
        trail[first] = [Position(*row) for row in newer or links[:1]]
    since = trail[first]
    # The oldest is another one after too many changes, or where a backup was restored.
    if kept and since[-1:] == [kept.position] and not _is_outdated(kept, since[:-1]):
        return kept._replace(position=since[0]), since[0]
    return None, next(iter(since), None)


def _is_outdated(kept: _Kept, since: list[Position]) -> bool:
    links = [link for link in since if link.table in kept.columns]
    if len(links) > _MOST_COMPARED or any(kept.columns[link.table] is None for link in links):
        return True
    return any((changed := changed_by(link)) is None or changed & (kept.columns[link.table] or set()) for link in links)


def _links() -> QuerySet:
    return Link.objects.order_by("-sequence").values_list(*Position._fields)


def _computed(compute: Callable[[], Any], last: Position | None, ignoring: set[str]) -> _Kept:
    """`last` was read before: a write in between costs one more computation, never a stale result."""
    read = _READ.get()
    read.clear()  # of the trail, which an enclosing computation has noted

    def note_tables(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        _READ.get().update(named_in(sql))
        return execute(sql, *rest)

    with connection.execute_wrapper(note_tables):
        result = compute()
    return _kept(result, read, last, ignoring)


def _kept(result: Any, read: set[tuple[str, str]], last: Position | None, ignoring: set[str]) -> _Kept:
    position = last if {table for table, _ in read} - CONSTANT_TABLES - ignoring <= _tracked_tables() else None
    return _Kept(position, by_trail(read), result, read)


@cache
def _tracked_tables() -> set[str]:
    return {model._meta.db_table for history in chain.tables().values() for model in (history, history.instance_type)}
