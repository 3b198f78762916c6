"""What comes about by and by, in other processes."""

import time
from collections.abc import Callable


def eventually(look: Callable[[], object], seconds: float = 30) -> None:
    """Go on as soon as `look` answers something; fail after so many seconds."""
    until = time.monotonic() + seconds
    while not look():
        assert time.monotonic() < until, "it did not come about"
        time.sleep(0.05)
