"""Caches results in this process until the data that they were read from changes.

The audit trail shows when that is: every write to a tracked table appends a link, in commit order. So a cached result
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

from nerima_core.common.request_cache import separate_request_cache
from nerima_core.history import chain
from nerima_core.history.links import Link
from nerima_core.history.point_in_time import IS_READING_PAST
from nerima_core.history.query_dependencies import Position, changed_by, columns_by_history_table, columns_read_by

_MOST_LINKS = 1000  # after more changes than this, recomputing is as cheap as reading them
_MOST_COMPARED = 200  # the same limit for changes to the tables that a result read; each is read once in a process
# Untracked tables that no longer change once the database is set up.
CONSTANT_TABLES: set[str] = set()
# The tables and columns read for the innermost result that is being looked up.
_READ: ContextVar[set[tuple[str, str]]] = ContextVar("memo_read")
_ALL: WeakSet[ResultCache] = WeakSet()


class _CacheEntry(NamedTuple):
    position: Position | None  # None: not to be cached
    columns: dict[str, set[str] | None]  # by history table name; None: all columns
    result: Any
    read: set[tuple[str, str]]  # (table, column) pairs, as the SQL names them


class ResultCache[T]:
    """An in-process cache whose entries expire when the audit trail shows that their data has changed.

    A result depends on the columns that its queries name, on rows being added to or deleted from their tables, and on
    any cached results that it used. One that read an untracked table is not cached, unless the table is in `ignoring`
    or `CONSTANT_TABLES`. Callers must not modify results.
    """

    def __init__(self, ignoring: Collection[str] = (), room: int = 128) -> None:
        """Create a cache of up to `room` results.

        `ignoring` lists tables without an audit trail whose changes cannot affect a result.
        """
        self._ignoring, self._room = set(ignoring), room
        self._kept: dict[Hashable, _CacheEntry] = {}
        _ALL.add(self)

    @staticmethod
    def forget_all() -> None:
        """Empty every ResultCache, so that the benchmark can measure a process's first visit of the day."""
        for memo in _ALL:
            memo._kept.clear()

    def get(self, key: Hashable, compute: Callable[[], T], trail: dict[int, Any] | None = None) -> T:
        """Return the cached result for `key` if a query of the audit trail shows it is still valid, else call
        `compute`.

        Calls that pass the same dict as `trail` share that query. The calls of one page that writes nothing may do so.
        """
        if connection.unlinked:  # type: ignore[attr-defined]  # this transaction's writes have no links yet
            return compute()
        if IS_READING_PAST.get():
            return compute()
        with _READ.set(set()):
            kept, last = _revalidated(self._kept.pop(key, None), {} if trail is None else trail)
            kept = kept or _computed(compute, last, self._ignoring)
        self._keep(key, kept)
        return kept.result

    def _keep(self, key: Hashable, kept: _CacheEntry) -> None:
        _READ.get(set()).update(kept.read)
        if kept.position is not None:
            self._kept[key] = kept  # it was popped before, so the dict stays in order of last use
        if len(self._kept) > self._room:
            self._kept.pop(next(iter(self._kept)), None)


class ExistenceCache(ResultCache[bool]):
    """A cache of whether each of many querysets has any rows. All outdated answers are refreshed in one query."""

    def with_rows(self, probes: Collection[QuerySet], trail: dict[int, Any]) -> set[QuerySet]:
        """Return those of the querysets that have at least one row, using cached answers where they are still valid.

        Answers are keyed by the queryset object, so callers must reuse the same objects.
        """
        if connection.unlinked or IS_READING_PAST.get():  # type: ignore[attr-defined]
            return _with_rows(probes)
        with _READ.set(set()):
            before = {one: self._kept.pop(one, None) for one in probes}
            # Oldest first, so that the links read for it also serve all the others.
            now = {
                one: _revalidated(before[one], trail) for one in sorted(before, key=lambda one: _sequence(before[one]))
            }
            found = _with_rows([one for one, (kept, _) in now.items() if kept is None])
        answers = {
            one: kept or (before[one] or _entry_for_probe(one, last))._replace(result=one in found)
            for one, (kept, last) in now.items()
        }
        for one, kept in answers.items():
            self._keep(one, kept._replace(position=kept.position and now[one][1]))
        return {one for one, kept in answers.items() if kept.result}

    def unanswered(self, probes: Collection[QuerySet], trail: dict[int, Any]) -> set[QuerySet]:
        """Return those of the querysets that `with_rows` would have to run."""
        if connection.unlinked or IS_READING_PAST.get():  # type: ignore[attr-defined]
            return set(probes)
        entries = {probe: self._kept.get(probe) for probe in probes}
        oldest_first = sorted(entries, key=lambda probe: _sequence(entries[probe]))
        with _READ.set(set()):
            return {probe for probe in oldest_first if _revalidated(entries[probe], trail)[0] is None}


def _with_rows(probes: Collection[QuerySet]) -> set[QuerySet]:
    if not probes:
        return set()
    (found,) = ContentType.objects.order_by().values_list(*map(_exists, probes))[:1]  # any table that has a row
    return {one for one, has_rows in zip(probes, found, strict=True) if has_rows}


@lru_cache(maxsize=512)
def _exists(probe: QuerySet) -> RawSQL:
    """Return an EXISTS expression for the queryset.

    It is cached, because the queryset is the same all day for all users, and compiling it takes longer than running it.
    """
    try:
        sql, params = Exists(probe).query.sql_with_params()
    except EmptyResultSet:
        return RawSQL("FALSE", [], BooleanField())
    return RawSQL(f"EXISTS({sql})", params, BooleanField())  # noqa: S611  Django's own SQL, with its parameters apart


def _entry_for_probe(probe: QuerySet, last: Position | None) -> _CacheEntry:
    return _new_entry(None, set(columns_read_by(_exists(probe).sql)), last, set())


def _sequence(kept: _CacheEntry | None) -> int:
    return kept.position.sequence if kept and kept.position else 0


def _revalidated(kept: _CacheEntry | None, trail: dict[int, Any]) -> tuple[_CacheEntry | None, Position | None]:
    """Check the cache entry against the audit trail, and return (entry, the trail's latest position).

    The entry is advanced to that position, or is None if the data that it was computed from may have changed.
    """
    first = _sequence(kept)
    if first not in trail and first and (covering := [one for key, one in trail.items() if 0 < key < first and one]):
        trail[first] = [link for link in covering[0] if link.sequence >= first] or covering[0][:1]
    if first not in trail:
        # All calls that share `trail` must see the same end, or a result could be marked as newer than one of its
        # parts.
        ends = [link.sequence for since in trail.values() for link in since[:1]]
        links = _links().filter(sequence__lte=ends[0]) if ends else _links()
        newer = links.filter(sequence__gte=first)[:_MOST_LINKS] if first else []
        trail[first] = [Position(*row) for row in newer or links[:1]]
    since = trail[first]
    # The oldest link read differs from the entry's position after too many changes, or after a restore.
    if kept and since[-1:] == [kept.position] and not _is_outdated(kept, since[:-1]):
        return kept._replace(position=since[0]), since[0]
    return None, next(iter(since), None)


def _is_outdated(kept: _CacheEntry, since: list[Position]) -> bool:
    links = [link for link in since if link.table in kept.columns]
    if len(links) > _MOST_COMPARED or any(kept.columns[link.table] is None for link in links):
        return True
    return any((changed := changed_by(link)) is None or changed & (kept.columns[link.table] or set()) for link in links)


def _links() -> QuerySet:
    return Link.objects.order_by("-sequence").values_list(*Position._fields)


def _computed(compute: Callable[[], Any], last: Position | None, ignoring: set[str]) -> _CacheEntry:
    """Call `compute`, and return a cache entry with its result and the columns that it read.

    `last` is the trail position read beforehand, so a write in between costs a recomputation, never a stale result.
    """
    read = _READ.get()
    read.clear()  # drop the reads of the trail itself, which an enclosing computation has already noted

    def note_tables(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        _READ.get().update(columns_read_by(sql))
        return execute(sql, *rest)

    with connection.execute_wrapper(note_tables), separate_request_cache():
        result = compute()
    return _new_entry(result, read, last, ignoring)


def _new_entry(result: Any, read: set[tuple[str, str]], last: Position | None, ignoring: set[str]) -> _CacheEntry:
    position = last if {table for table, _ in read} - CONSTANT_TABLES - ignoring <= _tracked_tables() else None
    return _CacheEntry(position, columns_by_history_table(read), result, read)


@cache
def _tracked_tables() -> set[str]:
    return {model._meta.db_table for history in chain.tables().values() for model in (history, history.instance_type)}
