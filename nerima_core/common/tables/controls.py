"""Check boxes and option buttons, which float above a spreadsheet's cells, put into the cells as ■ and □."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.sheets import Merge, NonCellContent, NonCellKind, SheetRow

UNREAD = "（読み取れないフォームの部品）"
# What a new control is called. People shrink it out of sight instead of deleting it.
_UNNAMED = re.compile(r"(?:チェック|オプション|check|option)\s*(?:ボックス|ボタン|box|button)?\s*\d+", re.IGNORECASE)
_SAME_LINE = 8  # pixels
_STATES = ("TRUE", "FALSE")


class Control(NamedTuple):
    """`x`, `y`: about how many pixels into its cell. `linked`: (row, column) of the cell that repeats its state."""

    row: int
    column: int
    is_ticked: bool
    caption: str = ""
    x: float = 0
    y: float = 0
    linked: tuple[int, int] | None = None

    @property
    def words(self) -> str:
        """The caption on one line."""
        return "" if _UNNAMED.fullmatch(words := " ".join(self.caption.split())) else words


def with_controls(
    rows: list[SheetRow],
    controls: Sequence[Control],
    merges: Sequence[Merge],
    asides: list[NonCellContent],
    budget: Budget,
) -> list[SheetRow]:
    """A control above a merged range goes into its first cell. One whose words are not known is added to `asides`."""
    if not controls:
        return rows
    by_number = {row.number: row for row in rows}
    first = _first_cells(merges, {one.row for one in controls}, budget)
    cells: dict[tuple[int, int], list[Control]] = {}
    for one in controls:
        cells.setdefault(first.get((one.row, one.column), (one.row, one.column)), []).append(one)
        if one.words and one.linked and (row := by_number.get(one.linked[0])) and row.at(one.linked[1]) in _STATES:
            row.cells[one.linked[1]] = ""
    for (number, column), own in cells.items():
        limits.check_columns(column + 1)
        row = by_number.setdefault(number, SheetRow(number, []))
        row.cells += [""] * (column + 1 - len(row.cells))
        lines, text = list(_lines(own)), "" if row.cells[column] in _STATES else row.cells[column].strip()
        unnamed = sum(not one.words for one in own)
        labels = [text] if unnamed == 1 else re.split(r"[\s・／/、]+", text)
        if text and len(labels) == unnamed:
            text = ""
        elif text and unnamed:
            asides.append(
                NonCellContent(NonCellKind.PICTURE, "（どの語に付くか分からないチェックボックス）", number, column)
            )
            labels = []
        words = iter(labels if unnamed else ())
        boxes = ("　".join("□■"[one.is_ticked] + (one.words or next(words, "")) for one in line) for line in lines)
        row.cells[column] = "\n".join(filter(None, (text, *boxes)))
        limits.check_text(len(row.cells[column]))
        budget.spend("cells", column + 1)
    return [by_number[number] for number in sorted(by_number)]


def _first_cells(merges: Sequence[Merge], rows: set[int], budget: Budget) -> dict[tuple[int, int], tuple[int, int]]:
    found: dict[tuple[int, int], tuple[int, int]] = {}
    for merge in merges:
        tall = range(merge.top, merge.bottom + 1)
        columns = range(merge.left, min(merge.right + 1, limits.MAX_COLUMNS))
        budget.spend("nodes", min(len(tall), len(rows)))
        for row in rows.intersection(tall) if len(tall) < len(rows) else [row for row in rows if row in tall]:
            budget.spend("nodes", len(columns))
            found |= {(row, column): (merge.top, merge.left) for column in columns}
    return found


def _lines(controls: list[Control]) -> Iterator[list[Control]]:
    """As they are read: from the top, and in each line from the left."""
    lines: list[list[Control]] = []
    for one in sorted(controls, key=lambda one: (one.row, one.y)):
        if not lines or lines[-1][0].row != one.row or one.y - lines[-1][0].y > _SAME_LINE:
            lines.append([])
        lines[-1].append(one)
    return (sorted(line, key=lambda one: (one.column, one.x)) for line in lines)
