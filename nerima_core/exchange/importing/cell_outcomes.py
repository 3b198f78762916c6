"""Works out the import outcome of every non-empty cell, and splits the sheets into parts for the review page."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from django.db import models

from nerima_core.common.paging import PER_PAGE
from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.tables.sheets import Merge, SheetRow
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.importing.cell_markings import Area, Layout, filled_positions
from nerima_core.exchange.importing.column_mapping import SERIAL
from nerima_core.exchange.importing.operations import OperationKind
from nerima_core.exchange.importing.workbook_reader import ParsedImport
from nerima_core.exchange.options import LeftOut
from nerima_core.exchange.rows import Record, RowLocation, SourceColumn

MAX_PART_ROWS = 120  # rows per part; a part ends sooner if its page of entries ends
SHOWN = 120  # characters that are shown of each cell
_GUESS = "?"  # used in place of a doubted heading: only the row that was guessed at is in doubt


class CellOutcome(models.TextChoices):
    """What an import does with a cell: stores it, reads it as a heading, excludes it, or leaves it unresolved."""

    STORED = "in", "取込み"
    HEADING = "head", "見出し"
    LEFT_OUT = "out", "除外"
    OPEN = "open", "未処理"


class Cell(NamedTuple):
    """A non-empty cell with its import outcome. `words` names the field that stores it, or says why it is excluded."""

    at: int
    fate: CellOutcome
    words: str = ""
    record: Record | None = None
    source: SourceColumn | None = None


class CellAddress(NamedTuple):
    """The address of a cell in an import: the index of its sheet, its row and its column."""

    sheet: int
    row: int
    column: int

    def __str__(self) -> str:
        return f"{column_letter(self.column)}{self.row}"


class CellOutcomes:
    """What an import does with each cell of each sheet, computed after the imported entries have been validated.

    Without `drafts`, the validated entries, a cell is unresolved only if it is not mapped to a field.

    spots     an entry's location → register heading → the address of its first cell
    unplaced  file heading → the address of its first unresolved cell, and the number of such cells
    """

    def __init__(self, found: ParsedImport, drafts: Sequence[Draft]) -> None:
        self.layouts = found.layouts
        self.pages: dict[RowLocation, int] = {}
        self.doubted: dict[RowLocation, set[str]] = {}
        for index, draft in enumerate(drafts):
            self.pages.setdefault(draft.record.place, index // PER_PAGE + 1)
            if draft.faults or draft.questions:
                doubted = self.doubted.setdefault(draft.record.place, set())
                doubted |= {fault.column for fault in draft.faults} - {""} | {
                    one.column or ("" if one.is_risky else _GUESS) for one in draft.questions
                }
        self.counts = [Counter[str]() for _ in self.layouts]
        self.spots: dict[RowLocation, dict[str, CellAddress]] = {}
        self.unplaced: dict[str, tuple[CellAddress, int]] = {}
        for index, layout in enumerate(self.layouts):
            for row, cells in self.rows_of(layout):
                for cell in cells:
                    self._note(index, row.number, cell)

    def _note(self, index: int, number: int, cell: Cell) -> None:
        self.counts[index][cell.fate.value] += 1
        if cell.source is None or cell.record is None:
            return
        if cell.source.target:
            self.spots.setdefault(cell.record.place, {}).setdefault(
                cell.source.target, CellAddress(index, number, cell.at)
            )
        elif cell.fate == CellOutcome.OPEN:
            first, count = self.unplaced.get(cell.source.heading, (CellAddress(index, number, cell.at), 0))
            self.unplaced[cell.source.heading] = (first, count + 1)

    def rows_of(self, layout: Layout) -> Iterator[tuple[SheetRow, list[Cell]]]:
        """Yield each row of the sheet with the import outcomes of its non-empty cells."""
        if layout.why:
            yield from (
                (row, [Cell(at, CellOutcome.LEFT_OUT, layout.why.label) for at in filled_positions(row)])
                for row in layout.rows
            )
            return
        for area in layout.areas:
            for index, row in enumerate(area.rows):
                left = layout.mask(OperationKind.LEAVE, row.number)
                heads = layout.mask(OperationKind.HEADING, row.number)
                cells = [
                    Cell(at, CellOutcome.LEFT_OUT, layout.exclusion_reason(row.number, at).label)
                    if left >> at & 1
                    else Cell(at, CellOutcome.HEADING)
                    if heads >> at & 1
                    else self._of_value(area, row, index, at)
                    for at in filled_positions(row)
                ]
                yield row, cells

    def _of_value(self, area: Area, row: SheetRow, index: int, at: int) -> Cell:
        number = at + 1 if area.is_turned else row.number
        record, columns = area.lines.get(number, (None, {}))
        source = columns.get(index if area.is_turned else at)
        doubted = self.doubted.get(record.place, ()) if record else ()
        is_row_open = "" in doubted or (_GUESS in doubted and number in area.guesses)
        if source is None or source.is_undecided or is_row_open or (source.target and source.target in doubted):
            return Cell(at, CellOutcome.OPEN, source.target if source else "", record, source)
        if not source.target:
            why = LeftOut.SERIAL if source.verdict == SERIAL else LeftOut.CHOSEN
            return Cell(at, CellOutcome.LEFT_OUT, why.label, record, source)
        if source.is_ignored:
            return Cell(at, CellOutcome.LEFT_OUT, "出力専用の列", record, source)
        return Cell(at, CellOutcome.STORED, source.target, record, source)

    def origin(self, draft: Draft, values: Mapping[str, str]) -> dict[str, Any]:
        """Return the JSON data on a row's origin in the file, which the review page needs for correcting the row.

        Its "cells" maps each heading to [cell address, the file's text, the text as read]. A text that equals the one
        in `values` is replaced by None.
        """
        record, spots = draft.record, self.spots.get(draft.record.place, {})
        cells = {}
        for label in {*record.cells, *record.stands_for.values()} - {""}:
            texts = (record.file_text(label), record.cells.get(label))
            cells[label] = [str(spots.get(label, "")), *(None if text == values.get(label) else text for text in texts)]
        said = {
            "corrected": list(record.corrected),
            "asked": [question.column for question in draft.questions],
            "stands_for": dict(record.stands_for),
        }
        place = {"sheet": record.place.sheet, "row": record.place.number, "part": record.place.part}
        spot = next(iter(spots.values()), None)
        return {"place": place, "spot": spot, "cells": cells} | {name: value for name, value in said.items() if value}

    def parts(self) -> Iterator[dict[str, Any]]:
        """Split the sheets into parts for the review page, and yield each part's ImportSheetPart fields as a dict.

        The dict also has the `page` on which the part's entries are listed.
        """
        page = 1
        for index, layout in enumerate(self.layouts):
            rows: list[tuple[SheetRow, list[Cell]]] = []
            has_entries = False
            for row, cells in self.rows_of(layout):
                record = next((cell.record for cell in cells if cell.record), None)
                own = self.pages.get(record.place, page) if record else page
                if len(rows) == MAX_PART_ROWS or (has_entries and own > page):
                    yield _part(index, page, layout, rows)
                    rows, has_entries = [], False
                page, has_entries = max(page, own), has_entries or record is not None
                rows.append((row, cells))
            yield _part(index, page, layout, rows)


def _part(index: int, page: int, layout: Layout, rows: list[tuple[SheetRow, list[Cell]]]) -> dict[str, Any]:
    numbers = [row.number for row, _ in rows]
    merges = {cell.merge for row, _ in rows for cell in row.covered.values() if cell.merge.top >= numbers[0]}
    spans = {(merge.top, merge.left): merge for merge in merges}
    width = max(
        max((cells[-1].at + 1 for _, cells in rows if cells), default=1),
        max((merge.left + 1 for merge in merges), default=1),
    )
    is_turned = any(area.is_turned for area in layout.areas)
    headings = (
        {}
        if is_turned
        else {cell.at: cell.source.heading for _, cells in reversed(rows) for cell in cells if cell.source}
    )
    content = {
        "width": width,
        "is_turned": is_turned,
        "headings": [headings.get(at, "") for at in range(width)],
        "rows": [[row.number, _table_cells(row, cells, width, spans, numbers)] for row, cells in rows],
    }
    return {"sheet": index, "first_row": numbers[0], "page": page, "content": content}


def _table_cells(
    row: SheetRow, cells: list[Cell], width: int, spans: Mapping[tuple[int, int], Merge], numbers: list[int]
) -> list[list[Any]]:
    """Return [position, text, outcome, label, colspan, rowspan] for each <td> of the row.

    A merged range that began in an earlier part is rendered as empty cells.
    """
    fates, drawn = {cell.at: cell for cell in cells}, []
    for at in range(width):
        if at in row.covered and row.covered[at].merge.top >= numbers[0]:
            continue
        cell, merge, text = fates.get(at), spans.get((row.number, at)), row.at(at)
        across = min(merge.right, width - 1) - at + 1 if merge else 1
        down = bisect_right(numbers, merge.bottom) - bisect_right(numbers, row.number) + 1 if merge else 1
        shown = text[:SHOWN] + "…" * (len(text) > SHOWN)
        drawn.append([at, *((shown, cell.fate.value, cell.words) if cell else ("", "", "")), across, down])
    return drawn
