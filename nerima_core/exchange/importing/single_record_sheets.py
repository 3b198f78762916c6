"""Proposes how to read a sheet whose headings run down its left side.

The sheet is transposed. In a single-record form (単票), all the values make one entry.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from nerima_core.common.tables.limits import LAST_ROW
from nerima_core.common.tables.sheets import SheetRow
from nerima_core.exchange.cells import Answer, Choice
from nerima_core.exchange.importing.cell_markings import Area, filled_positions
from nerima_core.exchange.importing.column_mapping import CHOSEN, EXACT, Headings
from nerima_core.exchange.importing.header_detection import FIRST_ROWS, is_merged_with_above
from nerima_core.exchange.importing.operations import LAST_COLUMN, OperationKind, Range
from nerima_core.exchange.importing.table_detection import EXAMPLE, NOTE, department_in, is_free_text
from nerima_core.exchange.options import LeftOut, Options

_ITEM_NUMBER = re.compile(r"[（(]?[\d０-９①-⑳]{1,2}[)）.．]?")
_PART_OF_A_VALUE = re.compile(r".*[\d０-９□☐■☑☒].*|.|から|まで|令和|平成|昭和|.*[局部課室係所]", re.DOTALL)
_UNIT = re.compile(r"[（(]?単位\s*[:：]?\s*[件人名、・]+[)）]?")  # not 千人, which changes the figures
_TITLE = 30  # characters
Cells = list[tuple[int, str]]


def filled_cells(row: SheetRow) -> Cells:
    """Return (column index, text) of the row's non-empty cells, without a leading item number."""
    cells = [(at, row.cells[at].strip()) for at in filled_positions(row)]
    is_numbered = len(cells) > 1 and _ITEM_NUMBER.fullmatch(cells[0][1]) and not is_merged_with_above(row)
    return cells[1:] if is_numbered else cells


def first_cells(rows: Sequence[SheetRow]) -> list[str]:
    """Return the first text of each of the sheet's top rows, skipping item numbers."""
    return [cells[0][1] for row in rows[: FIRST_ROWS * 2] if (cells := filled_cells(row))]


def left_side_labels(rows: Sequence[SheetRow], headings: Headings) -> set[str]:
    """Return the register headings found down the left side of the sheet.

    A heading counts if it begins a row or follows a group's name, or if the values in a top row identify it.
    """
    texts = [[text for _, text in filled_cells(row)] for row in rows[: FIRST_ROWS * 2]]
    labels = {next(filter(None, map(headings.label_of, cells[: 1 + (len(cells) > 2)])), "") for cells in texts}
    told = {headings.label_by_values(pair) for cells in texts[:5] for pair in pairwise(cells)}
    # An organization chart's levels (部, 課, 室) are also values of the column 段階, so they do not count.
    levels = {label for label, one in headings.columns.items() if one.widget.reads_blanks and not one.exported}
    return (labels | told) - {""} - levels


def is_form(rows: Sequence[SheetRow], headings: Headings) -> bool:
    """Return whether the rows are a single-record form (単票), rather than a table with one entry in each column."""
    is_several = []
    for row in rows[: FIRST_ROWS * 2]:
        if (cells := filled_cells(row)) and (label := headings.label_of(cells[0][1])):
            is_own = label in headings.required and not headings.columns[label].widget.is_said_once
            if is_own and len(cells) < 3 and not row.covered:
                return True
            is_several.append(len(cells) > 2 and not any(headings.label_of(text) for _, text in cells[1:]))
    return bool(is_several) and (not is_several[0] or sum(is_several) * 3 < len(is_several) * 2)


def transposed_ranges(rows: Sequence[SheetRow], headings: Headings) -> list[Range]:
    """Split the sheet into row ranges, one for each form (単票) or table to transpose.

    A new range begins wherever one of the first headings is repeated.
    """
    firsts = [(row.number, cells[0][1], len(cells)) for row in rows if (cells := filled_cells(row))]
    starts: list[int] = []
    for _, text, count in firsts[:FIRST_ROWS]:
        is_label = bool(headings.label_of(text))
        if count > 1 or is_label:
            starts = [number for number, other, _ in firsts if other == text][1:]
        if starts or is_label:
            break
    return [Range(top, 0, end - 1) for top, end in pairwise([1, *starts, LAST_ROW + 1])]


def propose_margins(area: Area, headings: Headings, options: Options) -> None:
    """Propose leaving out the hidden rows, item numbers and titles of an imported sheet with headings down its left.

    Transposing the sheet would turn them into columns. Hidden rows stay if `options` says to import them, and the
    titles of a single-record form (単票) are left to `FormProposer`.
    """
    for row in area.rows:
        cells = filled_cells(row)
        first = next(iter(filled_positions(row)), 0)
        if row.is_hidden and LeftOut.HIDDEN not in options.taken:
            area.layout.propose(OperationKind.LEAVE, Range(row.number, 0, row.number), LeftOut.HIDDEN)
        elif cells and cells[0][0] != first and not _ITEM_NUMBER.fullmatch(cells[0][1]):
            area.layout.propose(OperationKind.LEAVE, Range(row.number, first, row.number, first), LeftOut.SERIAL)
        elif (
            not area.is_form
            and len(cells) == 1
            and not is_merged_with_above(row)
            and not headings.label_of(cells[0][1])
        ):
            is_outside = (
                cells[0][0] == 0 or row is area.rows[0] or _UNIT.fullmatch(cells[0][1]) or NOTE.match(cells[0][1])
            )
            if is_outside:
                area.layout.propose(OperationKind.LEAVE, Range(row.number, 0, row.number))


class FormProposer:
    """Proposes which cells of a single-record form (単票) are headings and which are the values of its one entry.

    A line that is neither is left for the clerk to resolve.
    """

    def __init__(self, area: Area, headings: Headings, options: Options) -> None:
        self.area, self.layout, self.headings, self.options = area, area.layout, headings, options
        self.width = max(row.width for row in area.rows)
        # the value cells by register heading; "" for unknown headings
        self.values: dict[str, list[tuple[SheetRow, int]]] = {}
        self.titles: list[str] = []
        self.label, self.position = "", LAST_COLUMN  # the heading and column of the current item
        self.is_across = False  # the current heading fills its row, so the value is below it

    def propose(self) -> None:
        """Mark the form's headings and values, and propose excluding a form that is blank, struck through or an
        example.
        """
        last = 0
        for row in self.area.rows:
            left = self.layout.mask(OperationKind.LEAVE, row.number)
            if cells := [cell for cell in filled_cells(row) if not left >> cell[0] & 1]:
                if row.number > last + 1 and not is_merged_with_above(row) and (len(cells) == 1 or self.is_across):
                    self.position, self.is_across = LAST_COLUMN, False
                self._row(row, cells)
            last = max([row.number, *(cell.merge.bottom for cell in row.covered.values())])
        if why := self._why_not():
            rows = self.area.rows
            self.layout.propose(OperationKind.LEAVE, Range(rows[0].number, 0, rows[-1].number, self.width - 1), why)

    def _row(self, row: SheetRow, cells: Cells) -> None:
        at, first = cells[0]
        is_lone = len(cells) == 1 and not self.headings.label_of(first)
        fills_row = row.width == self.width and len(cells) == 1
        is_value = at > self.position or (is_lone and self.is_across and fills_row and not NOTE.match(first))
        if is_lone and is_value and not is_merged_with_above(row) and NOTE.match(first):
            return  # the note may be part of the item or about the form, so it stays unresolved
        if is_lone and not is_value and not self.layout.mask(OperationKind.HEADING, row.number):
            self.position, self.is_across = LAST_COLUMN, False
            if not self.values or NOTE.match(first) or (len(first) < _TITLE and (row.covered or self._is_title(first))):
                self.layout.propose(OperationKind.LEAVE, Range(row.number, 0, row.number))
                self.titles += [first] * (not self.values)
                self.area.bands[0] = self.area.bands.get(0) or department_in(first)
            return
        if not is_value:
            self._heading(row, at, first)
            self.position, self.is_across, cells = at, fills_row, cells[1:]
        self._beside(row, cells, has_value=is_value)

    def _is_title(self, text: str) -> bool:
        """Return whether `text` repeats the sheet's title, as the start of another form (単票) on the
        same sheet does.
        """
        return len(self.layout.areas) > 1 and text in first_cells(self.layout.rows[:3])

    def _beside(self, row: SheetRow, cells: Cells, *, has_value: bool) -> None:
        own = self.label
        for index, (at, text) in enumerate(cells):
            if self._is_heading(text, has_value=has_value, is_last=index + 1 == len(cells)):
                self._heading(row, at, text)
                has_value = False
            else:
                self.layout.propose(OperationKind.CONTINUE, Range(row.number, at, row.number, at))
                self.values[self.label].append((row, at))
                has_value = True
        self.label = own

    def _is_heading(self, text: str, *, has_value: bool, is_last: bool) -> bool:
        """Return whether a later cell of a form's row is the heading of another item, rather than a value.

        A word such as 名称 is normally part of a value if the form has had that heading already.
        """
        label, verdict = self.headings.find((text,))
        if label and label not in self.values:
            return verdict in (EXACT, CHOSEN) or (not is_last and (has_value or not self.label))
        if is_last or not self.label:
            return False
        column = self.headings.columns[self.label]
        takes_more = (
            is_free_text(column) or isinstance(column.widget, Answer | Choice) or _PART_OF_A_VALUE.fullmatch(text)
        )
        return not takes_more if has_value else label == self.label and not is_free_text(column)

    def _heading(self, row: SheetRow, at: int, text: str) -> None:
        self.layout.propose(OperationKind.HEADING, Range(row.number, at, row.number, at))
        self.label = self.headings.label_of(text)
        self.values.setdefault(self.label, [])

    def _why_not(self) -> LeftOut | None:
        if all(row.cells[at].strip().startswith("□") for cells in self.values.values() for row, at in cells):
            return LeftOut.BLANK
        name = next((cells for label, cells in self.values.items() if label in self.headings.required), [])
        found = None
        if name and all(not row.unstruck.get(at, "whole").strip() for row, at in name):
            found = LeftOut.STRUCK
        elif re.search("記[入載]例", "".join(self.titles)) or any(EXAMPLE.match(row.cells[at]) for row, at in name):
            found = LeftOut.EXAMPLE
        return None if found in self.options.taken else found
