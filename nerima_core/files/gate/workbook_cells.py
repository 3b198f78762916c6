"""Checks whether each cell value of a worksheet is visible.

The running time depends on the stored cells, never on the size of a range.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from openpyxl.utils import coordinate_to_tuple, get_column_letter, range_boundaries

from nerima_core.common.tables.excel_layout import ON
from nerima_core.common.tables.limits import LAST_COLUMN, LAST_ROW
from nerima_core.files.gate.workbook_colours import is_black, local_name, look_alike
from nerima_core.files.gate.workbook_findings import WorkbookFindings
from nerima_core.files.gate.workbook_formats import ValueKind, hides_date, rendering
from nerima_core.files.gate.workbook_styles import CellStyle, Paint, Styles
from nerima_core.files.gate.workbook_views import SheetViews

_LOWEST_ROW = 5  # points
_NARROWEST_COLUMN = 0.75  # digits
_LOWEST_LINE = 7  # points
_ONE_LETTER = 2  # digits
_KANJI = re.compile("[々〆ヵヶ\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]")
_BESIDE_KANJI = re.compile(r"[\dⅠ-Ⅻぁ-ん()（）「」・、。]+")
_BLACK_CELL = "黒く塗ったセルに値が残っています"
Position = tuple[int, int]  # row and column, from 1


@dataclass(frozen=True)
class CellText:
    """The text of a cell with its fonts. `fonts` has the font of each run, and None for the cell's own font."""

    text: str
    fonts: tuple[Paint | None, ...] = (None,)
    has_stray_reading: bool = False


def read_text(element: Element, styles: Styles) -> CellText:
    """Parse a workbook's shared or inline string element into a CellText."""
    text = ""
    fonts = []
    for run in (element, *element.iterfind("{*}r")):
        letters = "".join(part.text or "" for part in run.iterfind("{*}t"))
        font = run.find("{*}rPr")
        text += letters
        if letters.strip():
            fonts.append(None if font is None else styles.font(font))
    bases = (text[int(reading.attrib["sb"]) : int(reading.attrib["eb"])] for reading in element.iterfind("{*}rPh"))
    return CellText(text, tuple(fonts), not all(_fits_reading(base, text) for base in bases))


def _fits_reading(base: str, text: str) -> bool:
    """Return whether furigana over `base`, a part of the cell's `text`, plausibly belong to a kanji.

    Furigana keep what was entered, so without a kanji they reveal replaced text. An edit may also shift them onto the
    characters beside a kanji.
    """
    return bool(_KANJI.search(text if _BESIDE_KANJI.fullmatch(base) else base))


class SheetCells:
    """Finds the hidden cell values of one worksheet.

    Pass its XML elements to `note` in file order, then call `finish`.
    """

    def __init__(self, place: str, styles: Styles, strings: list[CellText], findings: WorkbookFindings) -> None:
        self.shown: set[str] = set()
        self.used_strings: set[int] = set()
        self._place = place
        self._styles = styles
        self._strings = strings
        self._findings = findings
        self._values: dict[Position, str] = {}
        self._black: set[Position] = set()
        self._running_on: dict[Position, Position] = {}  # a text cell → the black cell that it may overflow into
        self._cramped: set[Position] = set()
        self._merges: list[str] = []
        self._black_ranges: list[str] = []
        self._widths = [9.0] * (LAST_COLUMN + 1)
        self._default_height = 15.0
        self._heights: dict[int, float] = {}
        self._views = SheetViews()
        self._row = 0

    def note(self, element: Element) -> None:
        """Process one XML element of the worksheet: a row, or a child of the root."""
        match local_name(element):
            case "sheetViews":
                self._views.note(element)
            case "sheetFormatPr":
                self._default_height = float(element.get("defaultRowHeight", self._default_height))
                self._widths = [float(element.get("defaultColWidth", 9))] * (LAST_COLUMN + 1)
            case "cols":
                for columns in element:
                    span = slice(int(columns.attrib["min"]), int(columns.attrib["max"]) + 1)
                    width = 0 if columns.get("hidden") in ON else float(columns.get("width", 9))
                    self._widths[span] = [width] * len(self._widths[span])
            case "row":
                self._note_row(element)
            case "mergeCells":
                self._merges += [merge.attrib["ref"] for merge in element]
            case "conditionalFormatting":
                if any(rule.get("dxfId") in self._styles.black_conditions for rule in element):
                    self._black_ranges += element.attrib["sqref"].split()

    def finish(self) -> None:
        """Add the findings that need the whole sheet, such as those for merged ranges, conditional formats and frozen
        panes.

        The file lists the ranges after the cells.
        """
        filled = sorted(self._values)
        self._cramped |= set(filter(self._is_squeezed, filled))
        for reference in self._merges:
            first, last = _corners(reference)
            self._running_on.pop(first, None)
            self._cramped.discard(first)
            for position in _within(filled, first, last):
                if self._values[position] == self._values.get(first):
                    continue
                if first in self._black:
                    self._add(_BLACK_CELL, position, is_covered=True)
                else:
                    self._add("結合したセルの下に値が残っています", position)
        for reference in self._black_ranges:
            for position in _within(filled, *_corners(reference)):
                self._add("条件付き書式で黒く塗るセルに値があります", position, is_covered=True)
        for position in self._running_on.values():
            self._add_unjudged("黒く塗ったセルにはみ出す文字", position)
        for position in sorted(self._cramped):
            self._add_unjudged("高さまたは幅が極端に足りないセル", position)
        self._judge_reach(filled)

    def _judge_reach(self, filled: list[Position]) -> None:
        rows = self._views.lost_rows(lambda row: self._heights.get(row, self._default_height))
        columns = self._views.lost_columns(self._widths.__getitem__)
        for row, column in filled:
            if any(row in span for span in rows) or any(column in span for span in columns):
                self._add_unjudged("ウィンドウ枠の固定で表示できないセル", (row, column))

    def _is_squeezed(self, position: Position) -> bool:
        """Return whether the cell's text is cut off by a very narrow column and a filled cell to its right.

        A column that is dragged nearly shut is not stored as hidden.
        """
        row, column = position
        is_narrow = _NARROWEST_COLUMN <= self._widths[column] < _ONE_LETTER
        return is_narrow and len(self._values[position]) > 1 and (row, column + 1) in self._values

    def _note_row(self, row: Element) -> None:
        self._row = int(row.get("r", self._row + 1))
        self._heights[self._row] = 0 if row.get("hidden") in ON else float(row.get("ht", self._default_height))
        is_hidden = self._heights[self._row] < _LOWEST_ROW
        position = (self._row, 0)
        unconfined = None
        for cell in row.iterfind("{*}c"):
            address = cell.get("r")
            position = coordinate_to_tuple(address) if address else (self._row, position[1] + 1)
            style = self._styles.cells[int(cell.get("s") or 0)]
            value = self._value(cell)
            if is_black(style.ground.colour):
                self._black.add(position)
            if value.has_stray_reading:
                self._add_unjudged("表示と対応しないふりがな", position)
            if value.text.strip():
                self._note_value(position, value, is_hidden)
                self._judge(position, value, _kind_of(cell), style)
                lines = len(value.text.rstrip().splitlines()) if style.confines_text else 1
                if not is_hidden and float(row.get("ht", "inf")) < lines * _LOWEST_LINE:
                    self._cramped.add(position)
                unconfined = None if style.confines_text or position in self._black else position
            elif unconfined and position in self._black and self._reaches(unconfined, position):
                self._running_on.setdefault(unconfined, position)

    def _reaches(self, start: Position, end: Position) -> bool:
        length = len(self._values[start].encode("cp932", "replace"))  # a full-width letter is two digits wide
        return length > sum(self._widths[start[1] : end[1]])

    def _value(self, cell: Element) -> CellText:
        inline = cell.find("{*}is")
        if inline is not None:
            return read_text(inline, self._styles)
        stored = cell.findtext("{*}v")
        if stored and cell.get("t") == "s":
            self.used_strings.add(int(stored))
            return self._strings[int(stored)]
        if not stored and cell.get("t") != "str" and cell.find("{*}f") is not None:
            return CellText("=")  # the spreadsheet program will compute a value
        return CellText(stored or "")

    def _note_value(self, position: Position, value: CellText, is_row_hidden: bool) -> None:
        row, column = position
        if position in self._values:
            self._add_unjudged("重複して保存されたセル", position)
        self._values[position] = value.text
        if is_row_hidden:
            self._findings.add("非表示の行に値があります", self._place, f"{row}行")
        if self._widths[column] < _NARROWEST_COLUMN:
            self._findings.add("非表示の列に値があります", self._place, f"{get_column_letter(column)}列")

    def _judge(self, position: Position, value: CellText, kind: ValueKind, style: CellStyle) -> None:
        formatted = rendering(style.number_format, kind)
        self.shown.update((value.text, formatted.words))
        fonts = [font or style.font for font in value.fonts]
        vanishes = any(look_alike(formatted.ink or font.colour, style.ground.colour) for font in fonts)
        if position in self._black and (vanishes or not formatted.is_plain):
            self._add(_BLACK_CELL, position, is_covered=True)
        elif vanishes:
            self._add("背景と同じ色の文字があります", position)
        elif formatted.is_blank:
            self._add("表示形式で隠した値があります", position)
        elif not formatted.is_plain:
            self._add_unjudged("特殊な表示形式のセル", position)
        elif kind is ValueKind.POSITIVE and hides_date(style.number_format, value.text):
            self._add_unjudged("日付の月または日を表示しないセル", position)
        elif not style.ground.is_plain:
            self._add_unjudged("網掛けまたはグラデーションのセル", position)
        elif not all(font.is_plain for font in fonts):
            self._add_unjudged("極端に小さい文字または記号のフォント", position)

    def _add(self, what: str, position: Position, *, is_covered: bool = False) -> None:
        self._findings.add(what, self._place, _address(position), is_covered=is_covered)

    def _add_unjudged(self, subject: str, position: Position) -> None:
        self._findings.add_unjudged(subject, self._place, _address(position))


def _address(position: Position) -> str:
    row, column = position
    return f"{get_column_letter(column)}{row}"


def _kind_of(cell: Element) -> ValueKind:
    if cell.get("t", "n") not in ("n", "d"):
        return ValueKind.TEXT
    number = cell.findtext("{*}v") or ""
    if number == "0":
        return ValueKind.ZERO
    return ValueKind.NEGATIVE if number.startswith("-") else ValueKind.POSITIVE


def _corners(reference: str) -> tuple[Position, Position]:
    left, top, right, bottom = range_boundaries(reference)
    return (top or 1, left or 1), (bottom or LAST_ROW, right or LAST_COLUMN)


def _within(filled: list[Position], first: Position, last: Position) -> Iterator[Position]:
    rows = filled[bisect_left(filled, first) : bisect_right(filled, last)]
    return (position for position in rows if first[1] <= position[1] <= last[1])
