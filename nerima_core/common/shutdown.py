"""Ends a job or a chore in good order when its worker is told to stop, before the worker would be killed."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

GRACE = 3  # seconds in which the work may still finish


class Stopped(SystemExit):
    """Leaves the work through every `with` and `finally`. No `except Exception` catches it."""


@contextmanager
def stoppable() -> Iterator[None]:
    """Raises Stopped in the block, GRACE after the worker has heard TERM or Ctrl-C."""
    is_main = threading.current_thread() is threading.main_thread()
    heard = signal.getsignal(signal.SIGTERM)  # the worker's, which takes no further task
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
    """A signal's handler."""
    raise Stopped
