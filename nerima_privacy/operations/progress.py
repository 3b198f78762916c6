"""Prints progress lines while a long command runs."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread
from time import monotonic

INTERVAL = 5  # seconds


@contextmanager
def stage(name: str, say: Callable[[str], None]) -> Iterator[Callable[[str], None]]:
    """Report the start, progress and end of a long step through `say`, and yield a function that takes a status.

    Every `INTERVAL` seconds, the latest status is reported with the elapsed time.
    """
    began, ended, notes = monotonic(), Event(), ["実行中"]

    def report() -> None:
        while not ended.wait(INTERVAL):
            say(f"    {notes[-1]}（{monotonic() - began:.0f}秒）")

    say(f"{name}…")
    reporter = Thread(target=report, daemon=True)
    reporter.start()
    try:
        yield notes.append
    finally:
        ended.set()
        reporter.join()
    say(f"    完了（{monotonic() - began:.0f}秒）")
