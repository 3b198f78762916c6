"""図と表: figures that stand on a page twice, as bars and as a table, and once more in its file."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from django.utils.text import Truncator

from nerima_core.common import charts
from nerima_core.common.list_exports import Column
from nerima_core.common.tables.numeric_cells import FigureText

UNKNOWN = "不明"
_LABEL = 19  # characters, as many as a phone shows


@dataclass(frozen=True)
class Cell:
    """図の数: None where nobody knows; with a `url` it leads to the list that it counts."""

    number: int | None
    url: str = ""


@dataclass(frozen=True)
class ChartLine:
    """図の行."""

    label: str
    cells: Sequence[Cell]


@dataclass(frozen=True)
class Picture:
    """図: what it counts, by `columns`; without lines it says in `remark` why there is none."""

    code: str
    heading: str
    what: str
    columns: Sequence[str]
    lines: Sequence[ChartLine]
    remark: str = ""
    adds_up: bool = True

    @property
    def chart(self) -> charts.Bars:
        """Where its bars lie; a long label is whole in the table alone."""
        rows = [(Truncator(line.label).chars(_LABEL), [cell.number for cell in line.cells]) for line in self.lines]
        return charts.bars(self.columns, rows)

    @property
    def is_wide(self) -> bool:
        """Whether it needs the width of the page: for its columns, or for labels that a half would break often."""
        return len(self.columns) > 1 or any(len(line.label) > _LABEL for line in self.lines)

    @property
    def about(self) -> str:
        """The picture in a sentence, for whoever does not see it."""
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
        """合計 of each column, where its lines count parts of one whole."""
        if not self.adds_up:
            return []
        return [sum(line.cells[place].number or 0 for line in self.lines) for place in range(len(self.columns))]


class ChartExportRow(NamedTuple):
    """書き出す行: one figure of a picture."""

    picture: Picture
    label: str
    column: str
    number: int | None


def exported_label(label: str) -> str:
    """Return the name of a figure or a chart of the annual report in files, which call an incident 事務処理ミス."""
    return label.replace("事故", "事務処理ミス")  # released


COLUMNS = [
    Column("図", lambda row: exported_label(row.picture.heading)),
    Column("時点・対象", lambda row: row.picture.what),
    Column("区分", lambda row: row.label),
    Column("数えるもの", lambda row: row.column),
    Column("数", lambda row: UNKNOWN if row.number is None else FigureText(row.number)),
]


def rows(pictures: Iterable[Picture]) -> Iterator[ChartExportRow]:
    """Every figure of the pictures."""
    for picture in pictures:
        for line in picture.lines:
            for column, cell in zip(picture.columns, line.cells, strict=True):
                yield ChartExportRow(picture, line.label, column, cell.number)
