"""Collects the names of the other rows that a save changes, so that its page can list them (`web.side_effects`).

A service that copies a value to a row which the user did not open calls `report("記録票「…」")` after writing it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_reported: ContextVar[list[str] | None] = ContextVar("history_side_effects", default=None)


def report(name: str) -> None:
    """Note that the current save also changed another row, whose display name is `name`.

    Outside a `collected` block, as in a command, this does nothing.
    """
    if (names := _reported.get()) is not None and name not in names:
        names.append(name)


@contextmanager
def collected() -> Iterator[list[str]]:
    """Yield a list that collects the names of the indirectly changed rows passed to `report` within the block."""
    names: list[str] = []
    with _reported.set(names):
        yield names
