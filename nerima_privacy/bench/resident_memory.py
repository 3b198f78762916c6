"""Samples the resident memory of this process and all its descendants, as Linux reports it."""

import os
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from threading import Event, Thread

_INTERVAL = 0.2  # seconds
# Fields of /proc/PID/stat, counted from the one after the command's name.
_PARENT = 1
_RESIDENT_PAGES = 21


@contextmanager
def sampled() -> Iterator[list[float]]:
    """Yield a list that collects the process tree's resident memory, in megabytes, while the block runs.

    Shared memory pages are counted once for each process.
    """
    samples = [_megabytes()]
    ended = Event()

    def watch() -> None:
        while not ended.wait(_INTERVAL):
            samples.append(_megabytes())

    watcher = Thread(target=watch)
    watcher.start()
    try:
        yield samples
    finally:
        ended.set()
        watcher.join()


def _megabytes() -> float:
    children = defaultdict(list)
    pages = {}
    for process in filter(str.isdecimal, os.listdir("/proc")):
        with suppress(OSError):  # the process has just ended
            fields = Path("/proc", process, "stat").read_bytes().rpartition(b")")[2].split()
            children[int(fields[_PARENT])].append(int(process))
            pages[int(process)] = int(fields[_RESIDENT_PAGES])

    def pages_from(root: int) -> int:
        return pages[root] + sum(map(pages_from, children[root]))

    return pages_from(os.getpid()) * os.sysconf("SC_PAGE_SIZE") / 1_000_000
