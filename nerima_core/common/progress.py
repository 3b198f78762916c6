"""Lets long-running code report its progress without knowing who listens.

In a request, the listener stops work that takes too long; in a job, it shows the progress (`exchange.slow_requests`).
Without a listener, reports are ignored.
"""

from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import AbstractContextManager
from contextvars import ContextVar

Listener = Callable[[int, int], None]  # done, total (0: unknown)
_listener: ContextVar[Listener | None] = ContextVar("progress_listener", default=None)
_EVERY = 100


class OutOfTime(BaseException):
    """Raised to stop a request's work that has exceeded its time limit or is known to be slow.

    It is not an Exception, so code that skips failing rows lets it pass.
    """


def listening(listener: Listener) -> AbstractContextManager[object]:
    """Return a context manager within which every `report` calls `listener`.

    The listener may raise to stop the work.
    """
    return _listener.set(listener)


def report(done: int = 0, total: int = 0) -> None:
    """Report progress to the current listener, if any, which may raise to abort the work.

    A `total` of 0 means unknown.
    """
    if (listener := _listener.get()) is not None:
        listener(done, total)


def tracked[T](rows: Iterable[T]) -> Iterator[T]:
    """Yield each of `rows`, reporting progress every 100 rows."""
    total = len(rows) if isinstance(rows, Sized) else 0
    for done, row in enumerate(rows):
        if done % _EVERY == 0:
            report(done, total)
        yield row
