"""Keeps a result in this process until a table that it was read from changes.

The audit trail says when: every write to a tracked table appends a link, in the order of the commits. So a kept result
is never stale, on any host, and nobody has to invalidate it.
"""

from collections.abc import Callable, Hashable, Iterable
from typing import Any, Generic, NamedTuple, TypeVar

from django.db import connection

from history.links import Link

T = TypeVar("T")
_MOST_KEYS = 16
_MOST_LINKS = 1000  # after more changes than these, computing again is as cheap as reading them


class _Position(NamedTuple):
    sequence: int
    digest: str
    table: str


class Memo(Generic[T]):
    """Results, by key, that are read from the tracked `models` alone. Callers must not modify them."""

    def __init__(self, models: Iterable[Any]) -> None:
        self._tables = {model.history.model._meta.db_table for model in models}
        self._kept: dict[Hashable, tuple[_Position, T]] = {}

    def get(self, key: Hashable, compute: Callable[[], T]) -> T:
        """The kept result after one query, or else that of `compute`."""
        if connection.unlinked:  # type: ignore[attr-defined]  # this transaction's writes have no links yet
            return compute()
        position, result = self._still_valid(key) or self._compute(compute)
        if position is not None:
            if key not in self._kept and len(self._kept) >= _MOST_KEYS:
                self._kept.clear()
            self._kept[key] = position, result
        return result

    def _still_valid(self, key: Hashable) -> tuple[_Position, T] | None:
        if (kept := self._kept.get(key)) is None:
            return None
        position, result = kept
        links = Link.objects.filter(sequence__gte=position.sequence).order_by("sequence")
        since = [_Position(*row) for row in links.values_list(*_Position._fields)[:_MOST_LINKS]]
        if since[:1] != [position] or len(since) == _MOST_LINKS:  # the first: a backup was restored
            return None
        return None if any(link.table in self._tables for link in since[1:]) else (since[-1], result)

    @staticmethod
    def _compute(compute: Callable[[], T]) -> tuple[_Position | None, T]:
        # The position first: a write in between then costs one more computation, never a stale result.
        last = Link.objects.order_by("-sequence").values_list(*_Position._fields).first()
        return (_Position(*last) if last else None), compute()
