"""Keeps a result in this process until a table that it was read from changes.

The audit trail says when: every write to a tracked table appends a link, in the order of the commits. So a kept result
is never stale, on any host, and nobody has to invalidate it.
"""

import re
from collections.abc import Callable, Hashable
from typing import Any, Generic, NamedTuple, TypeVar

from django.db import connection

from history import chain
from history.links import Link

T = TypeVar("T")
_TABLE = re.compile(r'(?:FROM|JOIN) "(\w+)"')
_MOST_KEYS = 128
_MOST_LINKS = 1000  # after more changes than these, computing again is as cheap as reading them


class _Position(NamedTuple):
    sequence: int
    digest: str
    table: str


class _Kept(NamedTuple):
    position: _Position | None  # None: not to be kept
    tables: set[str]  # as links name them
    result: Any


class Memo(Generic[T]):
    """Results by key. Callers must not modify them.

    The tables of a result are those that its queries name. One that read an untracked table is not kept.
    """

    def __init__(self) -> None:
        self._kept: dict[Hashable, _Kept] = {}

    def get(self, key: Hashable, compute: Callable[[], T]) -> T:
        """The kept result after one query, or else that of `compute`."""
        if connection.unlinked:  # type: ignore[attr-defined]  # this transaction's writes have no links yet
            return compute()
        kept = _advanced(self._kept.pop(key, None)) or _computed(compute)
        if len(self._kept) >= _MOST_KEYS:
            self._kept.clear()
        if kept.position is not None:
            self._kept[key] = kept
        return kept.result


def _advanced(kept: _Kept | None) -> _Kept | None:
    """`kept` at the end of the trail; None where one of its tables has changed since."""
    if kept is None or kept.position is None:
        return None
    links = Link.objects.filter(sequence__gte=kept.position.sequence).order_by("sequence")
    since = [_Position(*row) for row in links.values_list(*_Position._fields)[:_MOST_LINKS]]
    if since[:1] != [kept.position] or len(since) == _MOST_LINKS:  # the first: a backup was restored
        return None
    return None if any(link.table in kept.tables for link in since[1:]) else kept._replace(position=since[-1])


def _computed(compute: Callable[[], Any]) -> _Kept:
    read: set[str] = set()

    def note_tables(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        read.update(_TABLE.findall(sql))
        return execute(sql, *rest)

    # The position first: a write in between then costs one more computation, never a stale result.
    last = Link.objects.order_by("-sequence").values_list(*_Position._fields).first()
    with connection.execute_wrapper(note_tables):
        result = compute()
    trails = {model.instance_type._meta.db_table: table for table, model in chain.tables().items()}
    position = _Position(*last) if last and read <= trails.keys() else None
    return _Kept(position, {trails.get(table, "") for table in read}, result)
