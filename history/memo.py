"""Keeps a result in this process until a table that it was read from changes.

The audit trail says when: every write to a tracked table appends a link, in the order of the commits. So a kept result
is never stale, on any host, and nobody has to invalidate it.
"""

import re
from collections.abc import Callable, Collection, Hashable
from contextvars import ContextVar
from typing import Any, Generic, NamedTuple, TypeVar

from django.db import connection
from django.db.models import QuerySet

from history import chain
from history.links import Link

T = TypeVar("T")
_TABLE = re.compile(r'(?:FROM|JOIN) "(\w+)"')
_MOST_LINKS = 1000  # after more changes than these, computing again is as cheap as reading them
# Untracked tables that no longer change once the database is set up.
CONSTANT_TABLES: set[str] = set()
# The tables read for the innermost result that is being looked up.
_READ: ContextVar[set[str]] = ContextVar("memo_read")


class _Position(NamedTuple):
    sequence: int
    digest: str
    table: str


class _Kept(NamedTuple):
    position: _Position | None  # None: not to be kept
    tables: set[str]  # as links name them
    result: Any
    read: set[str]  # as the database names them


class Memo(Generic[T]):
    """Results by key. Callers must not modify them.

    The tables of a result are those that its queries name. One that read an untracked table is not kept.
    A result that is computed from other kept results has their tables too.
    """

    def __init__(self, ignoring: Collection[str] = (), room: int = 128) -> None:
        """`ignoring`: untracked tables whose changes cannot change a result. `room`: how many results are kept."""
        self._ignoring, self._room = set(ignoring), room
        self._kept: dict[Hashable, _Kept] = {}

    def get(self, key: Hashable, compute: Callable[[], T], trail: dict[int, Any] | None = None) -> T:
        """The kept result after one query, or else that of `compute`.

        Calls that share a dict `trail`, as those of one page that writes nothing may, share that query.
        """
        if connection.unlinked:  # type: ignore[attr-defined]  # this transaction's writes have no links yet
            return compute()
        token = _READ.set(set())
        try:
            kept, last = _advanced(self._kept.pop(key, None), {} if trail is None else trail)
            kept = kept or _computed(compute, last, self._ignoring)
        finally:
            _READ.reset(token)
        _READ.get(set()).update(kept.read)
        if kept.position is not None:
            self._kept[key] = kept  # taken out above, so the dict is in the order of use
        if len(self._kept) > self._room:
            self._kept.pop(next(iter(self._kept)), None)
        return kept.result


def _advanced(kept: _Kept | None, trail: dict[int, Any]) -> tuple[_Kept | None, _Position | None]:
    """`kept` unless one of its tables has changed since, and the end of the trail."""
    first = kept.position.sequence if kept and kept.position else 0
    if first not in trail:
        newer = _links().filter(sequence__gte=first)[:_MOST_LINKS] if first else []
        trail[first] = [_Position(*row) for row in newer or _links()[:1]]
    since = trail[first]
    # The oldest is another one after too many changes, or where a backup was restored.
    if kept and since[-1:] == [kept.position] and not any(link.table in kept.tables for link in since[:-1]):
        return kept._replace(position=since[0]), since[0]
    return None, next(iter(since), None)


def _links() -> QuerySet:
    return Link.objects.order_by("-sequence").values_list(*_Position._fields)


def _computed(compute: Callable[[], Any], last: _Position | None, ignoring: set[str]) -> _Kept:
    """`last` was read before: a write in between costs one more computation, never a stale result."""
    read = _READ.get()
    read.clear()  # of the trail, which an enclosing computation has noted

    def note_tables(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        _READ.get().update(_TABLE.findall(sql))
        return execute(sql, *rest)

    with connection.execute_wrapper(note_tables):
        result = compute()
    # A table's history grows with the same links as the table changes.
    trails = {
        one._meta.db_table: table for table, model in chain.tables().items() for one in (model, model.instance_type)
    }
    position = last if read - CONSTANT_TABLES - ignoring <= trails.keys() else None
    return _Kept(position, {trails.get(table, "") for table in read}, result, read)
