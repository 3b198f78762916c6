"""Stops a job or periodic job cleanly when its worker is asked to shut down, before the worker is killed."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

GRACE = 3  # seconds in which the work may still finish


class Stopped(SystemExit):
    """Raised in running work when the worker shuts down.

    Cleanup code runs, but `except Exception` does not catch it.
    """


@contextmanager
def stoppable() -> Iterator[None]:
    """Raise Stopped inside the block GRACE seconds after the worker receives SIGTERM or SIGINT.

    Do nothing outside the main thread, or if the process has no SIGTERM handler.
    """
    is_main = threading.current_thread() is threading.main_thread()
    heard = signal.getsignal(signal.SIGTERM)  # the worker's handler, which stops it from taking new tasks
    if not (is_main and callable(heard)):
        yield
        return

    def hear(number: int, frame: FrameType | None) -> None:
        heard(number, frame)
        before.setdefault(signal.SIGALRM, signal.signal(signal.SIGALRM, stop))
        signal.alarm(GRACE)

    before = {number: signal.signal(number, hear) for number in (signal.SIGTERM, signal.SIGINT)}
    try:
        yield
    finally:
        if signal.SIGALRM in before:
            signal.alarm(0)
        for number, handler in before.items():
            signal.signal(number, handler)


def stop(number: int, frame: FrameType | None) -> None:
    """Handle a signal by raising Stopped."""
    raise Stopped
