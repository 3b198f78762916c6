"""棒グラフ: where columns and bars stand, for the SVG of templates/ui/_columns.html and templates/ui/_bars.html.

Own code: the charting libraries for SVG write style elements and scripts into the picture (pygal) or carry a drawing
engine with them (matplotlib); the Content-Security-Policy refuses the first, and columns and bars need neither.
Columns stand in whole units of a viewBox. Bars lie in percent of the width that there is, so that the words beside them
keep their size on a phone.
"""

from collections.abc import Sequence
from dataclasses import dataclass

WIDTH, HEIGHT = 520, 200
_LEFT, _TOP, _FOOT = 40, 20, 28  # room for the figures at the left, above the highest column, and the labels
_LINES = 5  # at most, above the ground


@dataclass(frozen=True)
class Column:
    """棒: its label and value, its box, and the middle on which the words stand."""

    label: str
    value: int
    x: int
    y: int
    width: int
    height: int
    middle: int


@dataclass(frozen=True)
class Columns:
    """棒グラフ: `lines` are (y, figure) of the axis, the ground first."""

    width: int
    height: int
    left: int
    ground: int
    foot: int
    columns: list[Column]
    lines: list[tuple[int, int]]


def columns(points: Sequence[tuple[str, int]]) -> Columns:
    """One column for each (label, value); values are not negative. Without points an empty picture."""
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


_LABELS = 22  # percent of the width, where the labels stand beside several columns
_LONGEST = {True: 0.44, False: 0.78}  # of its column; the figure stands behind it


@dataclass(frozen=True)
class Bar:
    """横棒: the value (None: nobody knows), where it begins, how long it is, and where its figure stands."""

    value: int | None
    x: str
    width: str
    end: str


@dataclass(frozen=True)
class BarRow:
    """横棒の行: its label and bars; `words`, `top` and `foot` are the heights of the label, the bars, the figures."""

    label: str
    words: int
    top: int
    foot: int
    bars: list[Bar]


@dataclass(frozen=True)
class Bars:
    """横棒の図: `headings` are (x, words) of its columns; one column needs none."""

    height: int
    headings: list[tuple[str, str]]
    rows: list[BarRow]


def bars(headings: Sequence[str], rows: Sequence[tuple[str, Sequence[int | None]]]) -> Bars:
    """A bar for each value of each (label, values); each column has its own scale.

    The labels of a single column stand above its bars, so that long ones fit on a phone.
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
    """The length of a bar beside a figure, of 100."""
    return 100 * value // most if most else 0


def _step(most: int) -> int:
    """1, 2, 5, 10, 20, …: the smallest with which at most `_LINES` lines reach `most`."""
    step, digits = 1, 0
    while step * _LINES < most:
        step = (2, 5, 10)[digits % 3] * 10 ** (digits // 3)
        digits += 1
    return step
