"""The lines by which a long command shows that it is working."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread
from time import monotonic

INTERVAL = 5  # seconds


@contextmanager
def stage(name: str, say: Callable[[str], None]) -> Iterator[Callable[[str], None]]:
    """Say `name`, then at each interval the time and what was last passed to the yielded function."""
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
