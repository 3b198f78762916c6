"""測りかた: two calls in turn, least, median and 95 % point of both sides, one line for each pair."""

import gc
import time
import tracemalloc
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from statistics import median, quantiles

from django.db import connection
from django.test.utils import CaptureQueriesContext

WARM_UP = 3
WARM, ENOUGH = 500, 10_000  # milliseconds after which a pair is called no more: to warm it up, to measure it
STATEMENTS = "statements"
MEGABYTES = "MB"
AT_ONCE = 300  # milliseconds
# What a shared machine alone moves a ratio by: 15 % are usual.
NOISE = 1.25


@dataclass(frozen=True)
class Line:
    """One measured line.

    `value` and `floor` are medians in `unit` ("ms", or "MB" of Python's memory at its peak), `ratio` is value ÷ floor
    and should not exceed `target`. With the unit "statements" both are exact counts, `ratio` must be 1 and `target` is
    the largest `value`.
    """

    name: str
    database: str
    value: float
    unit: str
    floor: float
    ratio: float
    target: float
    value_min: float
    value_p95: float
    floor_min: float
    floor_p95: float

    @property
    def holds(self) -> bool:
        """Whether the line is within its target."""
        if self.unit == STATEMENTS:
            return self.value == self.floor and self.value <= self.target
        return self.ratio <= self.target

    @property
    def share(self) -> float:
        """How much of its target a measured time takes; over 1 where the target is missed."""
        return self.ratio / self.target

    def is_worse_than(self, before: Line) -> bool:
        """Whether there are more statements, or both the medians and the quickest calls say so beyond the noise."""
        if self.unit == STATEMENTS:
            return self.value > before.value
        return min(self.ratio / before.ratio, self._least_ratio / before._least_ratio) > NOISE

    @property
    def _least_ratio(self) -> float:
        return self.value_min / self.floor_min


def timed(name: str, ours: Callable[[], object], floor: Callable[[], object], *, target: float, rounds: int) -> Line:
    """`ours` against `floor`, after a warm-up; a single round only shows that both run, and has none."""
    if rounds > 1:
        in_turn(ours, floor, min(WARM_UP, rounds), enough=WARM)
        gc.collect()
    return line(name, *in_turn(ours, floor, rounds), target=target)


def timed_after(
    name: str,
    write: Callable[[], object],
    ours: Callable[[], object],
    floor: Callable[[], object],
    *,
    target: float,
    rounds: int,
) -> Line:
    """As `timed`, with a `write` before each call of `ours` that is not measured."""
    values: list[float] = []
    floors: list[float] = []
    while len(values) < rounds and sum(values) < ENOUGH:
        write()
        values.append(milliseconds(ours))
        floors.append(milliseconds(floor))
    return line(name, values, floors, target=target)


def within(name: str, call: Callable[[], object], *, rounds: int) -> Line:
    """`call` against what a person still takes for at once, on any machine."""
    for _ in range(min(WARM_UP, rounds)):
        call()
    return line(f"{name}／{AT_ONCE}ミリ秒", [milliseconds(call) for _ in range(rounds)], [AT_ONCE], target=1.0)


def in_turn(
    ours: Callable[[], object], floor: Callable[[], object], rounds: int, enough: int = ENOUGH
) -> tuple[list[float], list[float]]:
    """Milliseconds of both sides: A B A B …, so that whatever else the machine does falls on both."""
    pairs: list[tuple[float, float]] = []
    while len(pairs) < rounds and sum(map(sum, pairs)) < enough:
        pairs.append((milliseconds(ours), milliseconds(floor)))
    return [a for a, _ in pairs], [b for _, b in pairs]


def line(name: str, values: Sequence[float], floors: Sequence[float], *, target: float, unit: str = "ms") -> Line:
    """A line from all that was measured of its two sides."""
    value, floor = median(values), median(floors)
    return Line(
        name, connection.vendor, round(value, 3), unit, round(floor, 3), round(value / floor, 5), target,
        value_min=round(min(values), 3), value_p95=round(_p95(values), 3),
        floor_min=round(min(floors), 3), floor_p95=round(_p95(floors), 3),
    )  # fmt: skip


def counted(name: str, many: int, few: int, *, most: int) -> Line:
    """Statements with many rows (value) and with few (floor); `most` are wanted."""
    return line(f"{name}：SQL文の数", [many], [few], target=most, unit=STATEMENTS)


def _p95(values: Sequence[float]) -> float:
    return quantiles(values, n=20, method="inclusive")[-1] if len(values) > 1 else values[0]


def milliseconds(call: Callable[[], object]) -> float:
    """How long one call takes."""
    begun = time.perf_counter()
    call()
    return (time.perf_counter() - begun) * 1000


def statements(call: Callable[[], object]) -> int:
    """How many SQL statements one call sends, those of its transactions included."""
    with CaptureQueriesContext(connection) as captured:
        call()
    return len(captured)


def sql_kilobytes(call: Callable[[], object]) -> float:
    """Return the length of the SQL that one call sends, without its parameters. Django builds every letter of it."""
    lengths = []

    def note_length(execute: Callable[..., object], sql: str, *rest: object) -> object:
        lengths.append(len(sql))
        return execute(sql, *rest)

    with connection.execute_wrapper(note_length):
        call()
    return sum(lengths) / 1000


def peak_megabytes(call: Callable[[], object]) -> float:
    """Of Python's memory during one call."""
    tracemalloc.start()
    try:
        call()
        return tracemalloc.get_traced_memory()[1] / 1_000_000
    finally:
        tracemalloc.stop()
