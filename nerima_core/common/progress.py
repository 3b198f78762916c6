"""Lets long work say how far it is, without knowing who listens.

Within a request the listener stops work that takes too long; within a job it shows the progress
(`exchange.slow_requests`). Without a listener nothing happens.
"""

from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import AbstractContextManager
from contextvars import ContextVar

Listener = Callable[[int, int], None]  # done, total (0: unknown)
_listener: ContextVar[Listener | None] = ContextVar("progress_listener", default=None)
_EVERY = 100


class OutOfTime(BaseException):
    """The request has used up its time. Not an Exception: code that skips a row which fails must not catch it."""


def listening(listener: Listener) -> AbstractContextManager[object]:
    """`listener` hears every `report` of the block, and may raise to stop the work."""
    return _listener.set(listener)


def report(done: int = 0, total: int = 0) -> None:
    """A point at which the work can be abandoned."""
    if (listener := _listener.get()) is not None:
        listener(done, total)


def tracked[T](rows: Iterable[T]) -> Iterator[T]:
    """`rows`, with a `report` every hundred."""
    total = len(rows) if isinstance(rows, Sized) else 0
    for done, row in enumerate(rows):
        if done % _EVERY == 0:
            report(done, total)
        yield row
