"""Queries whose SQL is built once in a process (docs/decisions/0037).

Building and compiling a queryset takes Django several times as long as the database takes to fetch one row. That counts
for the few queries that are made most often; all others stay plain querysets.
"""

from collections.abc import Callable
from copy import copy
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connections
from django.db.models import Expression, QuerySet, Value

_LARGEST_INTEGER = 2**63 - 1


class _Argument(Expression):
    """Stands in the compiled query's parameters until a call gives its value."""

    def __init__(self, position: int) -> None:
        super().__init__()
        self.position = position

    def as_sql(self, compiler: Any, connection: Any) -> Any:
        return "%s", [self]


class CompiledQuery:
    """Decorates a function that returns a queryset; a call gives the list of its rows, fresh from the database.

    The function runs once, with an expression for each argument, so it can only pass them to filters, and must read
    nothing else that changes. An argument is a number, a text, a date or a time; never None, a list or a row.
    """

    def __init__(self, build: Callable[..., QuerySet]) -> None:
        self._build = build
        self._compiled: dict[str, tuple[QuerySet, Any, str, tuple[Any, ...]]] = {}

    def __call__(self, *values: Any) -> list[Any]:
        """The rows for these arguments."""
        if any(isinstance(value, int) and abs(value) > _LARGEST_INTEGER for value in values):
            return []  # a key from a URL that no row has, and that SQLite's driver would refuse
        connection = connections["default"]
        if connection.vendor not in self._compiled:
            built = self._build(*map(_Argument, range(len(values))))
            first = built.query.get_compiler(connection=connection)
            try:
                self._compiled[connection.vendor] = (built, first, *first.as_sql())
            except EmptyResultSet:
                return []
        built, first, sql, slots = self._compiled[connection.vendor]
        prepared = [Value(value).as_sql(first, connection)[1][0] for value in values]
        params = [prepared[slot.position] if isinstance(slot, _Argument) else slot for slot in slots]
        # Copies, because threads share what was compiled and each has a connection of its own.
        rows, compiler = built.all(), copy(first)
        compiler.connection, compiler.as_sql = connection, lambda: (sql, params)
        rows.query.get_compiler = lambda *args, **kwargs: compiler  # type: ignore[method-assign]
        return list(rows)

    def first(self, *values: Any) -> Any:
        """The first row, or None."""
        return next(iter(self(*values)), None)
