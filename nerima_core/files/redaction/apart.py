"""別のプロセス: a stranger's file is read in a process of its own, which can be ended and cannot take all memory.

The process is forked, so it inherits every lock that another thread holds at that moment. The only other threads of a
server or a worker that calls this are those of PostgreSQL's connections and of the render pool. So the work must use
neither, and no thread that runs the application's code may be added to such a process (see `db_worker`).
"""

import multiprocessing
import os
import resource
import signal
import time
from collections.abc import Callable, Generator, Iterator
from contextlib import contextmanager, suppress
from multiprocessing.connection import Connection
from pathlib import Path

_MEMORY = 3 * 1024**3  # far more than an honest file needs
_INHERITED = 1024**3  # the part of it that is allowed for what the forked process starts with
Report = Callable[[int, int], None]


class Ended(Exception):
    """途中で終わった: it took too long or too much memory, or brought its reader down."""


def apart[Answer](work: Callable[[Report], Answer], seconds: int, progress: Report | None = None) -> Answer:
    """The answer of `work`, which starts with all that this process holds and changes nothing of it. Raises Ended.

    `progress` hears what the work reports. It is a job's, so the work then gives way to those who wait for a page.
    """

    def answer(sender: Connection) -> None:
        _limit(seconds, niceness=19 if progress else 0)
        sender.send((True, work(lambda done, total: sender.send((False, (done, total))))))

    with _forked(answer) as receiver, suppress(EOFError):
        until = time.monotonic() + seconds
        while receiver.poll(max(0.0, until - time.monotonic())):
            is_answer, value = receiver.recv()
            if is_answer:
                return value  # type: ignore[no-any-return]
            if progress:
                progress(*value)
    raise Ended


def streamed[Answer](work: Callable[[], Iterator[Answer]], seconds: int, count: int) -> Generator[Answer]:
    """What `work` yields in such a process: `count` answers, each within `seconds`. Raises Ended.

    The process waits while an answer is not taken, so they do not pile up. Work for several answers gives way.
    """

    def send_all(sender: Connection) -> None:
        _limit(seconds * max(1, count), niceness=5 if count > 1 else 0)  # at 19, a busy server would starve the OCR
        for answer in work():
            sender.send(answer)

    with _forked(send_all, daemon=True) as receiver:
        try:
            for _ in range(count):
                if not receiver.poll(seconds):
                    raise Ended
                yield receiver.recv()
        except EOFError, OSError:
            raise Ended from None


@contextmanager
def _forked(work: Callable[[Connection], None], daemon: bool | None = None) -> Iterator[Connection]:
    """Yield what receives the messages of `work`, whose process ends with the block."""
    forking = multiprocessing.get_context("fork")
    receiver, sender = forking.Pipe(duplex=False)

    def run() -> None:
        receiver.close()  # or a long answer would wait for ever once its reader is killed
        work(sender)

    process = forking.Process(target=run, daemon=daemon)
    process.start()
    sender.close()
    try:
        yield receiver
    finally:
        if process.pid:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)  # with the programs that it started
        process.kill()
        process.join()
        receiver.close()


def _limit(seconds: int, niceness: int) -> None:
    os.setpgid(0, 0)
    os.nice(niceness)
    # A program that it calls inherits both: left alone, it still comes to an end.
    _lower_limit(resource.RLIMIT_AS, _MEMORY + max(0, _address_space() - _INHERITED))
    _lower_limit(resource.RLIMIT_CPU, seconds)


def _lower_limit(kind: int, limit: int) -> None:
    """Keep an inherited limit that is lower, as within another such process: raising it would be refused."""
    _soft, inherited = resource.getrlimit(kind)
    if inherited != resource.RLIM_INFINITY:
        limit = min(limit, inherited)
    resource.setrlimit(kind, (limit, limit))


def _address_space() -> int:
    """Return its present size. A parent with many threads has reserved gigabytes that it does not use."""
    pages = Path("/proc/self/statm").read_text().split()[0]
    return int(pages) * resource.getpagesize()
