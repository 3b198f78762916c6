"""止められたコマンド: one that is ended from outside still removes what it has laid out."""

import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def tidy_on_term() -> Iterator[None]:
    """TERM leaves the block as SystemExit(143) does, through every `with` and `finally`."""
    before = signal.signal(signal.SIGTERM, lambda number, frame: sys.exit(128 + number))
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)
