"""情報の流れの図: where the names and lines of the picture stand, for the SVG of templates/records/_flow_picture.html.

Departments stand at the left; at the right, who gets their information or gives it. Where there are more of them than a
sheet of A3 has room for, 課 are drawn as their 部 and the rarest partners as one; the list names them all.
All numbers are units of the viewBox.
"""

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from math import sqrt
from typing import Any

from nerima_core.organization.models import Department
from registry.records.register.flows import Flow, by_division, division, joined
from registry.records.sheets.kinds import KINDS

MOST_SIDES = 40  # in one column
MOST_STRONG = 30  # lines that an eye can follow; those of fewer records are drawn faintly behind them
WIDTH, ROW, HEAD = 1200, 24, 40
LEFT, RIGHT = 340, 860  # where the lines begin and end
_MIDDLE = (LEFT + RIGHT) // 2
_THIN, _THICK = 1.5, 12.0
_SHIFTS = {code: 5 * place - 7 for place, code in enumerate(KINDS)}  # so that the kinds lie beside each other
_GAP = 10  # between a name and its lines
_LONGEST = 22  # characters of a name that fit beside the lines


@dataclass(frozen=True)
class Side:
    """図の一方: a name, as much of it as fits, the number of its records, and the height at which it stands.

    `url`: the picture of this side alone; empty for the partners that are drawn as one.
    """

    name: str
    short: str
    count: int
    y: int
    url: str


@dataclass(frozen=True)
class Line:
    """図の線: a flow as a path; `url` leads to its records, to all of its department where it is of many."""

    flow: Flow
    path: str
    thickness: str
    url: str
    is_faint: bool


@dataclass(frozen=True)
class Picture:
    """図: both columns and the lines between them; `is_by_division`: 課 are drawn as their 部."""

    height: int
    left: list[Side]
    right: list[Side]
    lines: list[Line]
    is_by_division: bool
    width: int = WIDTH
    left_edge: int = LEFT - _GAP
    right_edge: int = RIGHT + _GAP

    @property
    def faint(self) -> int:
        """How many lines are drawn faintly."""
        return sum(line.is_faint for line in self.lines)

    @property
    def kinds(self) -> list[tuple[str, str]]:
        """凡例: code and word of each kind that is drawn."""
        drawn = {line.flow.kind.code for line in self.lines}
        return [(code, kind.short) for code, kind in KINDS.items() if code in drawn]


type Link = Callable[[Mapping[str, str]], str]


def picture(found: Collection[Flow], *, side_url: Link, line_url: Link) -> Picture:
    """Lay out the flows. The two functions turn the list's filters for a name, and for a line, into its URL."""

    def link(side: Department | str) -> str:
        if isinstance(side, Department):
            return side_url({"department": str(side.pk)})
        return "" if side == others else side_url({"partner": side})

    is_by_division = len({flow.source for flow in found}) > MOST_SIDES
    shown, others = _without_rare(by_division(found) if is_by_division else found)
    height = HEAD + ROW * max(len({flow.source for flow in shown}), len({flow.target for flow in shown}), 1)
    left = _column(_counts(shown, "source"), _in_order_of_the_ward, height, link)
    right = _column(_counts(shown, "target"), _means(shown, left).__getitem__, height, link)
    most = max((flow.count for flow in shown), default=1)
    lines = [
        Line(
            flow,
            _path(left[flow.source].y + _SHIFTS[flow.kind.code], right[flow.target].y + _SHIFTS[flow.kind.code]),
            f"{_THIN + (_THICK - _THIN) * sqrt(flow.count / most) * (place < MOST_STRONG):.1f}",
            line_url(flow.filters_of_source if flow.target == others else flow.filters),
            is_faint=place >= MOST_STRONG,
        )
        for place, flow in enumerate(sorted(shown, key=lambda flow: -flow.count))
    ]
    lines.sort(key=lambda line: not line.is_faint)  # of the strong ones the thin last, so that none is hidden
    return Picture(height, list(left.values()), list(right.values()), lines, is_by_division)


def _without_rare(found: Collection[Flow]) -> tuple[Collection[Flow], str]:
    """`found` with the partners of the fewest records as one, and what that one is called; "" where all have room."""
    counts = _counts(found, "target")
    if len(counts) <= MOST_SIDES:
        return found, ""
    rare = {target for target, _ in counts.most_common()[MOST_SIDES - 1 :]}
    others = f"（他{len(rare):,}者）"
    return joined(replace(flow, target=others) if flow.target in rare else flow for flow in found), others


def _counts(found: Collection[Flow], column: str) -> Counter[Department | str]:
    """The records of each side that stands in `column`, "source" or "target"."""
    counts: Counter[Department | str] = Counter()
    for flow in found:
        counts[getattr(flow, column)] += flow.count
    return counts


def _in_order_of_the_ward(side: Any) -> tuple[int, int]:
    return division(side).pk, side.pk


def _means(found: Collection[Flow], left: Mapping[Any, Side]) -> dict[Any, float]:
    """How high each target's departments stand on the average: beside them, its lines cross the fewest others."""
    counts = _counts(found, "target")
    means: dict[Any, float] = dict.fromkeys(counts, 0.0)
    for flow in found:
        means[flow.target] += left[flow.source].y * flow.count / counts[flow.target]
    return means


def _column(
    counts: Mapping[Any, int], order: Callable[[Any], Any], height: int, link: Callable[[Any], str]
) -> dict[Any, Side]:
    """The sides of a column from top to bottom, spread over the whole height."""
    step = (height - HEAD) / max(1, len(counts))
    return {
        side: Side(str(side), _short(str(side)), counts[side], round(HEAD + step * (place + 0.5)), link(side))
        for place, side in enumerate(sorted(counts, key=order))
    }


def _short(name: str) -> str:
    return name if len(name) <= _LONGEST else f"{name[: _LONGEST - 1]}…"


def _path(start: int, end: int) -> str:
    return f"M{LEFT} {start}C{_MIDDLE} {start} {_MIDDLE} {end} {RIGHT} {end}"
