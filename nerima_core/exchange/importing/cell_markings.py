"""Tracks how a sheet's cells are marked (heading, excluded and so on), by automatic detection and by the clerk.

The clerk's operations override the detected ones. A set of cells is stored as one bit mask per row, so a long sheet
costs only one integer per row.
"""

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from nerima_core.common.tables.limits import LAST_ROW
from nerima_core.common.tables.sheets import Book, Covered, Merge, Sheet, SheetRow
from nerima_core.common.text import name_key
from nerima_core.exchange.importing.operations import LAST_COLUMN, Operation, OperationKind, Range
from nerima_core.exchange.options import LeftOut
from nerima_core.exchange.questions import Question, digest
from nerima_core.exchange.rows import Omitted, Record, RowLocation, SourceColumn

MAX_TRANSPOSED_ROWS = 1_000  # the most rows that one swap may transpose into columns
Marks = dict[str, dict[int, int]]  # operation kind → row number → bit mask of the marked cells


def filled_positions(row: SheetRow) -> list[int]:
    """Return the column positions of the row's non-blank cells."""
    return [at for at, cell in enumerate(row.cells) if cell.strip()]


def summary(row: SheetRow, mask: int = -1) -> str:
    """Return a preview of up to 80 characters of the row's text, from the cells in the bit mask `mask`."""
    return "　".join(" ".join(row.cells[at].split()) for at in filled_positions(row) if mask >> at & 1)[:80]


def likenesses(row: SheetRow) -> tuple[str, str]:
    """Return two hashes that identify a row regardless of its position: of its text, and of its filled columns.

    Digits are ignored in the text of a row with fewer than three filled cells.
    """
    positions = filled_positions(row)
    text = name_key("\0".join(row.cells[at] for at in positions))
    return digest(re.sub(r"\d+", "", text) if len(positions) < 3 else text), digest(*map(str, positions))


class Layout:
    """One sheet of an imported spreadsheet, with how each cell is to be read: as a heading, excluded and so on.

    An `Operation` marks a range of cells in one of these ways. It is detected automatically or chosen by the clerk.

    name    the sheet's name, as in `RowLocation.sheet`
    why     the reason why the whole sheet is excluded, or None
    steps   the applied operations with concrete ranges: (operation, reason for exclusion, whether it was detected)
    lasting the clerk's operations, generalized for another file of the same shape
    """

    def __init__(self, name: str, book: Book, sheet: Sheet, operations: Sequence[Operation]) -> None:
        self.name, self.book, self.sheet, self.rows = name, book, sheet, sheet.rows
        self.operations = [one for one in operations if one.sheet in ("", name)]
        self.numbers = [row.number for row in self.rows]
        self.proposed: Marks = defaultdict(dict)
        self.applied: Marks = defaultdict(dict)
        self.undone: Marks = defaultdict(dict)
        self.reasons: dict[int, LeftOut] = {}
        self.steps: list[tuple[Operation, LeftOut, bool]] = []
        self.lasting: list[Operation] = []
        self.areas: list[Area] = []
        self.why: LeftOut | None = None
        self.doubt: Question | None = None  # a question about the sheet's shape

    @property
    def is_form(self) -> bool | None:
        """Whether the clerk last marked the sheet as a single-record form (単票).

        None if the clerk has not said, or has since swapped the whole sheet or undone all operations.
        """
        said = [
            one
            for one in self.operations
            if one.kind == OperationKind.FORM or (one.kind in (OperationKind.SWAP, "") and one.range == Range())
        ]
        return not said[-1].undoes if said and said[-1].kind == OperationKind.FORM else None

    def within(self, cells: Range) -> list[SheetRow]:
        """Return the sheet's rows whose numbers lie within the range."""
        return self.rows[bisect_left(self.numbers, cells.top) : bisect_right(self.numbers, cells.bottom)]

    def mask(self, kind: str, number: int) -> int:
        """Return the bit mask of the cells in row `number` to which the operation `kind` currently applies."""
        said = self.proposed[kind].get(number, 0) | self.applied[kind].get(number, 0)
        return said and said & ~self.undone[kind].get(number, 0)

    def exclusion_reason(self, number: int, at: int) -> LeftOut:
        """Return the reason why the excluded cell in row `number`, column `at` is left out of the import."""
        if self.applied[OperationKind.LEAVE].get(number, 0) >> at & 1:
            return LeftOut.CHOSEN
        return LeftOut.HIDDEN if at in self.sheet.hidden_columns else self.reasons.get(number, LeftOut.TITLE)

    def propose(self, kind: OperationKind, cells: Range, why: LeftOut = LeftOut.TITLE) -> None:
        """Record an automatic guess on how to read a range of cells, such as "heading". The clerk can override it."""
        self.steps.append((Operation(kind, cells, self.name), why, True))
        marks, mask = self.proposed[kind], cells.mask
        for row in self.within(cells):
            marks[row.number] = marks.get(row.number, 0) | mask
            if kind == OperationKind.LEAVE and not (cells.has_whole_columns and why == LeftOut.HIDDEN):
                self.reasons[row.number] = why

    def divide(self, proposed: Sequence[Range]) -> None:
        """Split the sheet into normal and transposed areas, and then apply the clerk's other operations.

        `proposed` are the ranges that were detected as transposed; the clerk's swaps override them.
        """
        bands = list(proposed)
        for one in self.operations:
            if one.kind == OperationKind.FORM:
                bands = list(proposed)
            elif one.kind == OperationKind.SWAP:
                bands = [band for band in bands if not _overlap(band, one.range)] + [one.range] * (not one.undoes)
            elif not one.kind:
                bands = [
                    band for band in bands if len(self.within(_intersection(band, one.range))) < len(self.within(band))
                ]
        self.steps += [
            (Operation(OperationKind.SWAP, band, self.name), LeftOut.TITLE, band in proposed) for band in bands
        ]
        done = 0
        for band in sorted(bands):
            start = bisect_left(self.numbers, band.top)
            end = min(bisect_right(self.numbers, band.bottom), start + MAX_TRANSPOSED_ROWS)
            self.areas += [Area(self, self.rows[done:start]), Area(self, self.rows[start:end], is_turned=True)]
            done = end
        self.areas = [area for area in (*self.areas, Area(self, self.rows[done:])) if area.rows]
        for operation in self.operations:
            self.lasting.append(self._generalize(operation))
            if operation.kind not in (OperationKind.SWAP, OperationKind.FORM):
                for cells in self._ranges(operation):
                    self._apply(replace(operation, range=cells, like=()))

    def _ranges(self, one: Operation) -> Iterator[Range]:
        if not one.like:
            yield one.range
            return
        like = set(one.like)
        for area in self.areas:
            for number, own in area.likenesses.items():
                if not like.isdisjoint(own):
                    yield _intersection(area.range_of(number, number), one.range)

    def _apply(self, one: Operation) -> None:
        """Mark a range of an imported sheet as the clerk chose: as a heading, as excluded, and so on.

        A cell is a heading, excluded, or data, so marking it as one overrides the others. But a row or column that the
        clerk has excluded stays excluded if the range merely crosses it.
        """
        self.steps.append((one, LeftOut.CHOSEN, False))
        if one.undoes:
            self._mark(one.range, [], [one.kind] if one.kind else OperationKind.values)
        else:
            others = {
                OperationKind.HEADING: [OperationKind.LEAVE],
                OperationKind.CONTINUE: [OperationKind.LEAVE, OperationKind.HEADING],
            }
            left = self.applied[OperationKind.LEAVE]
            mask = one.range.mask
            before = {row.number: left.get(row.number, 0) for row in self.within(one.range)}
            is_crossing = one.kind != OperationKind.LEAVE and any(
                (mask & ~before[row.number]) >> at & 1 for row in self.within(one.range) for at in filled_positions(row)
            )
            self._mark(one.range, [one.kind], others.get(OperationKind(one.kind), []))
            for number, own in before.items() if is_crossing else ():
                left[number] = own
                self.undone[OperationKind.LEAVE][number] = self.undone[OperationKind.LEAVE].get(number, 0) & ~own

    def _mark(self, cells: Range, on: Sequence[str], off: Sequence[str]) -> None:
        mask = cells.mask
        for row in self.within(cells):
            for kinds, gains, loses in ((on, self.applied, self.undone), (off, self.undone, self.applied)):
                for kind in kinds:
                    gains[kind][row.number] = gains[kind].get(row.number, 0) | mask
                    loses[kind][row.number] = loses[kind].get(row.number, 0) & ~mask

    def _generalize(self, one: Operation) -> Operation:
        """Generalize the clerk's marking of a cell range so that it fits the next imported file of the same shape.

        That file will have other rows in these positions, so a fixed range is kept only if it is part of the table's
        structure. Other rows are matched by their content.
        """
        cells, rows = one.range, self.within(one.range)
        area = next((area for area in self.areas if rows and area.rows[-1].number >= rows[0].number), None)
        if area is None or one.like or one.kind in (OperationKind.HEADING, OperationKind.FORM):
            return one
        if one.kind == OperationKind.SWAP:
            return replace(one, range=cells._replace(bottom=LAST_ROW)) if rows[-1] is self.rows[-1] else one
        if area.is_turned:
            seen, unbounded = area.view[cells.left : cells.right + 1], cells._replace(right=LAST_COLUMN)
            anywhere, is_column = unbounded._replace(left=0), len(rows) < len(area.rows) or cells.has_whole_rows
        else:
            seen, unbounded = rows, cells._replace(bottom=LAST_ROW)
            anywhere = unbounded._replace(top=1)
            is_column = cells.bottom == LAST_ROW or (rows[-1] is self.rows[-1] and len(rows) * 2 > len(self.rows) + 1)
        if one.kind == OperationKind.CARRY:
            return replace(one, range=unbounded)
        if is_column:
            return one if area.is_turned else replace(one, range=unbounded)
        like = dict.fromkeys(likenesses(row)[one.kind == OperationKind.CONTINUE and not one.undoes] for row in seen)
        return replace(one, range=anywhere, like=tuple(like)) if like else one

    def omitted(self) -> list[Omitted]:
        """Return the excluded content, in row order: one item per whole row, and one for each other excluded range.

        An excluded sheet gives a single item. Excluded serial numbers (連番) are not listed.
        """
        if self.why:
            return [Omitted(RowLocation(self.name, 0), self.why, summary(self.rows[0]))]
        found, told = [], defaultdict[int, int](int)
        for step, why, _ in self.steps:
            if step.kind != OperationKind.LEAVE or step.undoes or why == LeftOut.SERIAL:
                continue
            texts = {}
            for row in self.within(step.range):
                mask = self.mask(OperationKind.LEAVE, row.number) & step.range.mask & ~told[row.number]
                told[row.number] |= mask
                if mask and (text := summary(row, mask)):
                    texts[row.number] = text
            if texts and not step.range.has_whole_rows:
                texts = {min(texts): "　".join(texts.values())[:80]}
            found += [Omitted(RowLocation(self.name, number), why, text) for number, text in texts.items()]
        return sorted(found, key=lambda one: one.place.number)


def _overlap(one: Range, other: Range) -> bool:
    return one.top <= other.bottom and other.top <= one.bottom


def _intersection(one: Range, other: Range) -> Range:
    left = max(one.left, other.left)
    right = max(left - 1, min(one.right, other.right))  # gives an empty mask if the ranges share no column
    return Range(max(one.top, other.top), left, min(one.bottom, other.bottom), right)


class Area:
    """Consecutive rows of an imported spreadsheet that are read in one direction, normal or transposed.

    Row numbers and column positions refer to `view`, the rows after any transposing.

    strays  the rows that are neither a record to import nor clearly the continuation of one
    guesses row → a question for the user about an automatic marking that no other row confirms
    bands   row → the department that a title in that row names, if any; row 0 applies from the start
    lines   row → the record that the row went into, and the source column of each of its cells
    """

    def __init__(self, layout: Layout, rows: list[SheetRow], *, is_turned: bool = False) -> None:
        self.layout, self.rows, self.is_turned = layout, rows, is_turned
        self.is_form = False
        self.strays: set[int] = set()
        self.guesses: dict[int, str] = {}
        self.bands: dict[int, str] = {}
        self.lines: dict[int, tuple[Record | None, dict[int, SourceColumn]]] = {}

    @cached_property
    def view(self) -> list[SheetRow]:
        """The area's rows in reading order. In a transposed area, column A becomes row 1."""
        if not self.is_turned:
            return self.rows
        numbers = [row.number for row in self.rows]
        turned = [SheetRow(at + 1, []) for at in range(max(row.width for row in self.rows))]
        for at, column in enumerate(turned):
            column.cells = [row.at(at) for row in self.rows]
            column.unstruck = {index: row.unstruck[at] for index, row in enumerate(self.rows) if at in row.unstruck}
            column.covered = {
                index: _transposed(row.covered[at], numbers) for index, row in enumerate(self.rows) if at in row.covered
            }
        return turned

    @cached_property
    def likenesses(self) -> dict[int, tuple[str, str]]:
        """A dict from each row number in `view` to the hashes of that row's text and of its filled columns."""
        return {row.number: likenesses(row) for row in self.view}

    def cell(self, number: int, at: int) -> tuple[int, int]:
        """Convert a row number and position in the area's `view` to the (row, column) in the original sheet."""
        return (self.rows[at].number, number - 1) if self.is_turned else (number, at)

    def range_of(self, first: int, last: int, at: int | None = None) -> Range:
        """Return the sheet range for the view's rows `first` to `last`, limited to the position `at` if it is given."""
        if not self.is_turned:
            return Range(first, at or 0, last, LAST_COLUMN if at is None else at)
        return Range(self.rows[at or 0].number, first - 1, self.rows[-1 if at is None else at].number, last - 1)

    def mask(self, kind: str, number: int) -> int:
        """Return a bit mask of the cells in row `number` of `view` that are marked as `kind`, such as "heading"."""
        if not self.is_turned:
            return self.layout.mask(kind, number)
        return sum((self.layout.mask(kind, row.number) >> number - 1 & 1) << at for at, row in enumerate(self.rows))

    def without_excluded(self, row: SheetRow) -> SheetRow:
        """Return the row with its excluded cells blanked."""
        if not (left := self.mask(OperationKind.LEAVE, row.number)):
            return row
        cells = ["" if left >> at & 1 else cell for at, cell in enumerate(row.cells)]
        return replace(row, cells=cells, covered={at: one for at, one in row.covered.items() if not left >> at & 1})

    def shown(self) -> list[SheetRow]:
        """Return the area's rows with their excluded cells blanked, skipping rows that are then empty."""
        return [row for row in map(self.without_excluded, self.view) if any(map(str.strip, row.cells))]


def _transposed(cell: Covered, numbers: list[int]) -> Covered:
    top, left, bottom, right = cell.merge
    return Covered(Merge(left + 1, bisect_left(numbers, top), right + 1, bisect_right(numbers, bottom) - 1), cell.text)
