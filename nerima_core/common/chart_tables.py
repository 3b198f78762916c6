"""Statistics that a page shows both as a bar chart and as a table, and that can be exported to a file."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from django.utils.text import Truncator

from nerima_core.common import charts
from nerima_core.common.list_exports import Column
from nerima_core.common.tables.numeric_cells import FigureText

UNKNOWN = "不明"
_LABEL = 19  # maximum characters of a label, as many as fit on a phone


@dataclass(frozen=True)
class Cell:
    """A number in a chart, or None if it is unknown. `url` links to the list of the rows that it counts."""

    number: int | None
    url: str = ""


@dataclass(frozen=True)
class ChartLine:
    """One row of a chart: a label and a cell for each column."""

    label: str
    cells: Sequence[Cell]


@dataclass(frozen=True)
class ChartTable:
    """A bar chart with its table.

    `what` describes what is counted. `remark` is a note shown at the bottom, such as why there are no lines.
    """

    code: str
    heading: str
    what: str
    columns: Sequence[str]
    lines: Sequence[ChartLine]
    remark: str = ""
    adds_up: bool = True

    @property
    def chart(self) -> charts.Bars:
        """The geometry of the chart's bars. Long labels are truncated here and appear in full only in the table."""
        rows = [(Truncator(line.label).chars(_LABEL), [cell.number for cell in line.cells]) for line in self.lines]
        return charts.bars(self.columns, rows)

    @property
    def is_wide(self) -> bool:
        """Whether the chart needs the full page width, because it has several columns or long labels."""
        return len(self.columns) > 1 or any(len(line.label) > _LABEL for line in self.lines)

    @property
    def about(self) -> str:
        """A short Japanese summary of the chart that names its largest value, for screen readers."""
        known = [
            (cell.number, line.label if len(self.columns) == 1 else f"{line.label}の{column}")
            for line in self.lines
            for column, cell in zip(self.columns, line.cells, strict=True)
            if cell.number is not None
        ]
        if not known:
            return f"件数は、いずれも{UNKNOWN}です。"
        most, words = max(known, key=lambda pair: pair[0])
        return f"最も多いのは「{words}」で、{most:,}件です。すべての件数は、図の横の表に記載しています。"

    @property
    def total(self) -> list[int]:
        """The total (合計) of each column, or `[]` if the chart's rows are not parts of one whole."""
        if not self.adds_up:
            return []
        return [sum(line.cells[place].number or 0 for line in self.lines) for place in range(len(self.columns))]


class ChartExportRow(NamedTuple):
    """A row of the export file, which contains one number of a chart."""

    picture: ChartTable
    label: str
    column: str
    number: int | None


def exported_label(label: str) -> str:
    """Return an annual report label as export files spell it, with 事務処理ミス in place of 事故 (incident)."""
    return label.replace("事故", "事務処理ミス")  # released


COLUMNS = [
    Column("図", lambda row: exported_label(row.picture.heading)),
    Column("時点・対象", lambda row: row.picture.what),
    Column("区分", lambda row: row.label),
    Column("数えるもの", lambda row: row.column),
    Column("数", lambda row: UNKNOWN if row.number is None else FigureText(row.number)),
]


def rows(pictures: Iterable[ChartTable]) -> Iterator[ChartExportRow]:
    """Yield an export row for every number in the charts."""
    for picture in pictures:
        for line in picture.lines:
            for column, cell in zip(picture.columns, line.cells, strict=True):
                yield ChartExportRow(picture, line.label, column, cell.number)
