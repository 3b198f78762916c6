"""The other rows that a save changes, so that its page can name them (`web.side_effects`).

A service that copies a value to a row which the user did not open calls `report("記録票「…」")` after writing it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_reported: ContextVar[list[str] | None] = ContextVar("history_side_effects", default=None)


def report(name: str) -> None:
    """`name`: the row as a person knows it. Outside `collected`, as in a command, only the trail has the change."""
    if (names := _reported.get()) is not None and name not in names:
        names.append(name)


@contextmanager
def collected() -> Iterator[list[str]]:
    """The names that are reported inside the block."""
    names: list[str] = []
    with _reported.set(names):
        yield names
