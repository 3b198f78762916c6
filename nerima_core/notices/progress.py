"""処理の進みぐあい: how far running work is, to be seen from outside of its transaction, and whether it lives."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import NamedTuple

from nerima_core.notices.life import signs


class Standing(NamedTuple):
    """How far the work is, and whether its process lives."""

    done: int
    total: int
    alive: bool


class Progress:
    """What the work reports: how far it is, and which items it had to leave."""

    def __init__(self, report: Callable[[int, int], None] = lambda done, total: None) -> None:
        self._report = report
        self.done = self.total = 0
        self.failures: list[dict[str, str]] = []

    def step(self, done: int, total: int) -> None:
        """`done` of `total` items are dealt with. ValueError for more than all."""
        if not 0 <= done <= total:
            raise ValueError(f"{done} of {total}")
        self.done, self.total = done, total
        self._report(done, total)

    def fail(self, item: str, reason: str) -> None:
        """Note that `item` (in words) was left out, and why; the work goes on with the rest."""
        self.failures.append({"item": item, "reason": reason})


@contextmanager
def alive(job_pk: int) -> Iterator[Progress]:
    """The progress of a job, readable by others until the block or the process ends."""
    with signs().of_job(job_pk) as report:
        yield Progress(report)


def standing(job_pk: int) -> Standing:
    """How far a job is; `alive` False where no process works on it."""
    return Standing(*signs().read(job_pk))
