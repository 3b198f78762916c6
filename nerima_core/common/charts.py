"""Computes the geometry of column and bar charts for the SVG in templates/ui/_columns.html and _bars.html.

No charting library is used. pygal writes style elements and scripts into the SVG, which the Content-Security-Policy
blocks, and matplotlib brings a whole drawing engine. Simple charts need neither.

Columns are measured in whole units of a viewBox. Bars are measured in percent of the available width, so that their
labels keep their size on a phone.
"""

from collections.abc import Sequence
from dataclasses import dataclass

WIDTH, HEIGHT = 520, 200
_LEFT, _TOP, _FOOT = 40, 20, 28  # margins for the axis numbers, above the highest column, and for the labels
_LINES = 5  # maximum number of grid lines above the baseline


@dataclass(frozen=True)
class Column:
    """One vertical bar of a chart: its label, value and rectangle, and the x coordinate of its center."""

    label: str
    value: int
    x: int
    y: int
    width: int
    height: int
    middle: int


@dataclass(frozen=True)
class Columns:
    """The geometry of a column chart. `lines` contains `(y, value)` for each grid line, starting at the baseline."""

    width: int
    height: int
    left: int
    ground: int
    foot: int
    columns: list[Column]
    lines: list[tuple[int, int]]


def columns(points: Sequence[tuple[str, int]]) -> Columns:
    """Lay out a chart with one column per `(label, value)`. Values must not be negative; `points` may be empty."""
    step = _step(max((value for _, value in points), default=0))
    top = max(1, -(-max((value for _, value in points), default=0) // step)) * step
    ground = HEIGHT - _FOOT
    room = ground - _TOP
    slot = (WIDTH - _LEFT) // max(1, len(points))
    wide = min(32, slot * 3 // 5)
    drawn = []
    for place, (label, value) in enumerate(points):
        middle = _LEFT + slot * place + slot // 2
        height = room * value // top
        drawn.append(Column(label, value, middle - wide // 2, ground - height, wide, height, middle))
    lines = [(ground - room * figure // top, figure) for figure in range(0, top + 1, step)]
    return Columns(WIDTH, HEIGHT, _LEFT, ground, HEIGHT - 8, drawn, lines)


_LABELS = 22  # percent of the width reserved for labels in a chart with several columns
_LONGEST = {True: 0.44, False: 0.78}  # the longest bar's share of its column, leaving room for its number


@dataclass(frozen=True)
class Bar:
    """One horizontal bar: its value (None if unknown), and its start, width and end as percentages."""

    value: int | None
    x: str
    width: str
    end: str


@dataclass(frozen=True)
class BarRow:
    """One row of a bar chart. `words`, `top` and `foot` are the y coordinates of its label, bars and numbers."""

    label: str
    words: int
    top: int
    foot: int
    bars: list[Bar]


@dataclass(frozen=True)
class Bars:
    """The geometry of a horizontal bar chart.

    `headings` has `(x, text)` per column, and is empty for a single column.
    """

    height: int
    headings: list[tuple[str, str]]
    rows: list[BarRow]


def bars(headings: Sequence[str], rows: Sequence[tuple[str, Sequence[int | None]]]) -> Bars:
    """Lay out a horizontal bar chart with one bar per value of each `(label, values)`. Each column has its own scale.

    With a single column, the labels go above the bars, so that long ones fit on a phone.
    """
    is_single = len(headings) == 1
    left, head, row = (0, 0, 40) if is_single else (_LABELS, 24, 32)
    slot = (100 - left) / len(headings)
    longest = slot * _LONGEST[not is_single]
    starts = [left + slot * column for column in range(len(headings))]
    most = [max((values[column] or 0 for _, values in rows), default=0) or 1 for column in range(len(headings))]
    drawn = []
    for place, (label, values) in enumerate(rows):
        top = head + row * place + (20 if is_single else 10)
        found = []
        for x, value, largest in zip(starts, values, most, strict=True):
            width = longest * (value or 0) / largest
            found.append(Bar(value, _percent(x), _percent(width), _percent(x + width)))
        drawn.append(BarRow(label, top - 6 if is_single else top + 11, top, top + 11, found))
    named = [] if is_single else [(_percent(x), words) for x, words in zip(starts, headings, strict=True)]
    return Bars(head + row * len(rows), named, drawn)


def _percent(number: float) -> str:
    return f"{number:.2f}%"


def share(value: int, most: int) -> int:
    """Return `value` as a whole percentage of `most`, for the length of a bar; 0 if `most` is 0."""
    return 100 * value // most if most else 0


def _step(most: int) -> int:
    """Return the smallest axis step (1, 2, 5, 10, 20, …) with which at most `_LINES` grid lines reach `most`."""
    step, digits = 1, 0
    while step * _LINES < most:
        step = (2, 5, 10)[digits % 3] * 10 ** (digits // 3)
        digits += 1
    return step
