"""`CompiledQuery`, for programs that import it. The application itself uses plain querysets."""

from collections.abc import Callable
from typing import Any

from django.db.models import QuerySet


class CompiledQuery:
    """Decorates a function that returns a queryset; a call gives the list of its rows."""

    def __init__(self, build: Callable[..., QuerySet]) -> None:
        self._build = build

    def __call__(self, *values: Any) -> list[Any]:
        """The rows for these arguments."""
        return list(self._build(*values))

    def first(self, *values: Any) -> Any:
        """The first row, or None."""
        return next(iter(self(*values)), None)
