"""表の行: each line of the three tables as page and file show it, beside that of the year before."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from disclosures.statistics.behind import DAYS, OTHERS, OUTCOMES, REQUESTERS, REQUESTS, RESIDENTS, Figure
from disclosures.statistics.counting import Split
from disclosures.statistics.printed import headings
from disclosures.statistics.tables import Figures, Row
from nerima_core.common.municipality import localize


@dataclass(frozen=True)
class Cell:
    """数: a count, that of the year before (None where nothing says it), and which requests it counts."""

    count: int
    before: int | None = None
    figure: Figure | None = None
    is_recorded: bool = True  # False for a 0 that may only mean that nobody entered anything

    @property
    def change(self) -> str:
        """前年度との差: 「+12」, 「−3」, 「±0」; 「―」 where there is nothing to compare with."""
        if self.before is None:
            return "―"
        change = self.count - self.before
        return f"{'+' if change > 0 else '−' if change else '±'}{abs(change):,}"


@dataclass(frozen=True)
class Line:
    """表の一行."""

    label: str
    cells: Sequence[Cell]


@dataclass(frozen=True)
class Part:
    """表の部分: lines under a heading of their own, which only 表2 has."""

    lines: Sequence[Line]
    heading: str = ""


@dataclass(frozen=True)
class Table:
    """表: its number and heading, its columns after the first, its parts and its last line, the total."""

    number: str
    heading: str
    columns: Sequence[str]
    parts: Sequence[Part]
    total: Line


def tables(now: Figures, before: Figures | None, carried: Mapping[str, int]) -> list[Table]:
    """表1から表3 of a year beside those of the year before; 表3 only where the ward has bands.

    `carried` has the 移行値 of the year before, which replace its totals as they do in the annual report.
    """
    first, second, third = headings(now.year)
    *groups, both = _persons_and_requests(now, before)
    totals = zip((REQUESTERS, REQUESTS), both.cells, strict=True)
    both = Line(both.label, [replace(cell, before=carried.get(code, cell.before)) for code, cell in totals])
    handled = Line("合計", [Cell(now.handled, before.handled if before else None, Figure(now.year, OUTCOMES))])
    found = [
        Table("表1", first, ["請求者数 (人)", "件数 (件)"], [Part(groups)], both),
        Table("表2", second, ["件数 (件)"], _outcomes(now, before), handled),
    ]
    if now.days:
        old = {row.code: row.count for row in before.days} if before else {}
        before_in_all = _sum(before.days) if before and before.days else None
        total = Line("合計", [Cell(_sum(now.days), before_in_all, Figure(now.year, DAYS))])
        lines = [_line(row, old, Figure(now.year, DAYS, row.code)) for row in now.days]
        found.append(Table("表3", third, ["件数 (件)"], [Part(lines)], total))
    return found


def _persons_and_requests(now: Figures, before: Figures | None) -> list[Line]:
    old: Sequence[Split | None] = [before.requesters, before.requests] if before else [None, None]
    counted = list(zip((REQUESTERS, REQUESTS), (now.requesters, now.requests), old, strict=True))

    def line(label: str, name: str, code: str) -> Line:
        cells = [
            Cell(getattr(split, name), getattr(earlier, name) if earlier else None, Figure(now.year, table, code))
            for table, split, earlier in counted
        ]
        return Line(label, cells)

    return [
        line(localize("区民"), "residents", RESIDENTS),
        line(localize("区民以外"), "others", OTHERS),
        line("合計", "total", ""),
    ]


def _outcomes(now: Figures, before: Figures | None) -> list[Part]:
    """Each kind that was asked. A row that the year before did not need had nothing to tell: 0."""
    earlier = {group.kind: group for group in before.groups} if before else {}
    parts = []
    for group in now.asked:
        same = earlier.get(group.kind)
        old = {row.code: same.count(row.code) for row in group.rows} if same else {}
        lines = [_line(row, old, Figure(now.year, OUTCOMES, row.code, group.kind)) for row in group.rows]
        parts.append(Part(lines, group.label))
    return parts


def _line(row: Row, old: dict[str, int], figure: Figure) -> Line:
    return Line(row.label, [Cell(row.count, old.get(row.code), figure)])


def _sum(rows: Sequence[Row]) -> int:
    return sum(row.count for row in rows)
