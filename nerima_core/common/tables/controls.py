"""Writes a spreadsheet's floating checkboxes and option buttons into the cells beneath them, as ■ and □."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.sheets import Merge, NonCellContent, NonCellKind, SheetRow

UNREAD = "（読み取れないフォームの部品）"
# The default caption of a new control. Users shrink it out of sight instead of deleting it.
_UNNAMED = re.compile(r"(?:チェック|オプション|check|option)\s*(?:ボックス|ボタン|box|button)?\s*\d+", re.IGNORECASE)
_SAME_LINE = 8  # pixels
_STATES = ("TRUE", "FALSE")


class Control(NamedTuple):
    """A checkbox or option button on a worksheet.

    `x` and `y` are its approximate pixel offsets in its cell. `linked` is the (row, column) of a cell that mirrors its
    state.
    """

    row: int
    column: int
    is_ticked: bool
    caption: str = ""
    x: float = 0
    y: float = 0
    linked: tuple[int, int] | None = None

    @property
    def words(self) -> str:
        """The control's caption on one line, or "" if it is a default caption such as "Check Box 1"."""
        return "" if _UNNAMED.fullmatch(words := " ".join(self.caption.split())) else words


def with_controls(
    rows: list[SheetRow],
    controls: Sequence[Control],
    merges: Sequence[Merge],
    asides: list[NonCellContent],
    budget: Budget,
) -> list[SheetRow]:
    """Return the rows with each checkbox or option button written into its cell as ■ or □ plus its caption.

    A control over a merged range goes into the range's first cell. If controls cannot be matched to the labels in their
    cell, a note is added to `asides`.
    """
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
    """Group the controls into lines in reading order: top to bottom, and left to right within a line."""
    lines: list[list[Control]] = []
    for one in sorted(controls, key=lambda one: (one.row, one.y)):
        if not lines or lines[-1][0].row != one.row or one.y - lines[-1][0].y > _SAME_LINE:
            lines.append([])
        lines[-1].append(one)
    return (sorted(line, key=lambda one: (one.column, one.x)) for line in lines)
