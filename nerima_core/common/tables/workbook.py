"""Builds an .xlsx workbook whose sheets are ready to be read, filtered and printed."""

import re
from collections.abc import Collection, Sequence
from copy import copy
from io import BytesIO
from math import ceil

from openpyxl import Workbook
from openpyxl.cell import Cell, WriteOnlyCell
from openpyxl.styles import DEFAULT_FONT, Alignment, Border, Font, NamedStyle, PatternFill, Side
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet

from nerima_core.common import progress
from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import CONDITIONS_SHEET, TALLY_SHEET, Table, TableError
from nerima_core.common.tables.date_cells import DateText, read_moment
from nerima_core.common.tables.formula_escaping import escape_string_cell
from nerima_core.common.tables.numeric_cells import FigureText, number_in
from nerima_core.common.tables.widths import NARROW, WIDE, count_lines, measure_columns, measure_text

# Escape characters that XML cannot contain, the carriage return (which XML would normalize), and literal text that
# looks like Excel's _xHHHH_ escape.
_TO_ESCAPE = re.compile("[\x00-\x08\x0b-\x1f\ufffe\uffff]|_(?=x[0-9A-Fa-f]{4}_)")
# Excel lists these among its cell styles.
_HEADING = "一覧の見出し"
_TEXT = "一覧の文字"
_VALUE = "一覧の数値"
# The total column width that is still legible on one A4 page.
_PORTRAIT = 95
_LANDSCAPE = 230
_PADDING = 2
_FILTER_BUTTON = 2
_CONDITIONS_WIDTH = 76
# Heights are in points.
_LINE_HEIGHT = 16
_TALLEST_ROW = 409
_A4 = 9
_LONGEST_SHEET_NAME = 31


class ExportWorkbook:
    """A write-only workbook. Add its sheets in order, then call `save`."""

    def __init__(self) -> None:
        self._book = Workbook(write_only=True)
        line = Side("thin", color="A6A6A6")
        border = Border(line, line, line, line)
        wrapped = Alignment(vertical="top", wrap_text=True)
        bold = Font(DEFAULT_FONT.name, DEFAULT_FONT.size, bold=True)
        for style in (
            NamedStyle(_HEADING, bold, PatternFill("solid", "E8F1FE"), border, wrapped, "@"),
            NamedStyle(_TEXT, copy(DEFAULT_FONT), border=border, alignment=wrapped, number_format="@"),
            NamedStyle(_VALUE, copy(DEFAULT_FONT), border=border, alignment=Alignment(vertical="top")),
        ):
            self._book.add_named_style(style)

    def add_list(self, table: Table, value_columns: Collection[str] = ()) -> None:
        """Add a sheet of rows under headings that have filters. Raises TableError if a text is too long for a cell.

        Columns are formatted as text, so that later input stays text too, except for those that contain figures or
        dates, or are in `value_columns`.
        """
        sheet = self._add_table_sheet(_sheet_name(table.title), table, _FILTER_BUTTON)
        sheet.auto_filter.ref = f"A1:{get_column_letter(max(len(table.columns), 1))}{len(table.rows) + 1}"
        for position, name in enumerate(table.columns):
            has_values = any(isinstance(cells[position], FigureText | DateText) for cells in table.rows)
            if not has_values and name not in value_columns:
                sheet.column_dimensions[get_column_letter(position + 1)].number_format = "@"
        _append_table(sheet, table)

    def add_conditions(self, title: str, lines: Sequence[Sequence[str]]) -> None:
        """Add the sheet that says how the list was filtered, from lines of a label and a text."""
        sheet = self._add_sheet(CONDITIONS_SHEET, title, [measure_columns(lines, 2)[0] + _PADDING, _CONDITIONS_WIDTH])
        for number, (label, text) in enumerate(lines, start=1):
            cells = [_make_cell(sheet, part, number, CONDITIONS_SHEET) for part in (label, text)]
            cells[0].style = _HEADING
            cells[1].alignment = Alignment("left", "top", wrap_text=True)
            _fit_height(sheet, number, [text], [_CONDITIONS_WIDTH])
            sheet.append(cells)

    def add_tally(self, table: Table) -> None:
        """Add the sheet of a tally, on which the file opens. It has no filters, as sorting would move its totals."""
        sheet = self._add_table_sheet(TALLY_SHEET, table, 0)
        sheet.sheet_view.tabSelected = True
        self._book.active = self._book.index(sheet)
        _append_table(sheet, table)

    def save(self) -> bytes:
        """Return the file's content, and remove the sheets' temporary files."""
        file = BytesIO()
        self._book.save(file)
        return file.getvalue()

    def _add_table_sheet(self, name: str, table: Table, beside_heading: int) -> Worksheet:
        pairs = zip(table.columns, measure_columns(table.rows, len(table.columns)), strict=True)
        needed = [max(width, measure_text(heading) + beside_heading) + _PADDING for heading, width in pairs]
        sheet = self._add_sheet(name, table.title, [min(max(width, NARROW), WIDE) for width in needed])
        sheet.freeze_panes = "A2"
        sheet.print_title_rows = "1:1"
        return sheet

    def _add_sheet(self, name: str, title: str, widths: Sequence[int]) -> Worksheet:
        sheet = self._book.create_sheet(name)
        for position, width in enumerate(widths, start=1):
            sheet.column_dimensions[get_column_letter(position)].width = width
        sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
        setup = sheet.page_setup
        margins = sheet.page_margins
        setup.paperSize = _A4
        setup.orientation = "portrait" if sum(widths) <= _PORTRAIT else "landscape"
        setup.fitToWidth = max(ceil(sum(widths) / _LANDSCAPE), 1)
        setup.fitToHeight = 0
        margins.left = margins.right = 0.4
        margins.top = margins.bottom = 0.8
        # "&" begins a code in a header, which may have 255 characters.
        sheet.oddHeader.left.text = "".join(filter(str.isprintable, title[:100])).replace("&", "&&")
        sheet.oddFooter.center.text = "&P / &N"
        return sheet


def _sheet_name(title: str) -> str:
    """Return the title as Excel allows it: at most 31 UTF-16 code units, and no apostrophe at either end."""
    name = re.sub(r"[\[\]:*?/\\]", "・", title)
    return name.encode("utf-16-le")[: 2 * _LONGEST_SHEET_NAME].decode("utf-16-le", "ignore").strip("'")


def _append_table(sheet: Worksheet, table: Table) -> None:
    headings = [_make_cell(sheet, name, 1, name) for name in table.columns]
    for cell in headings:
        cell.style = _HEADING
    widths = [int(sheet.column_dimensions[get_column_letter(at + 1)].width) for at in range(len(headings))]
    _fit_height(sheet, 1, table.columns, widths)
    sheet.append(headings)
    for number, cells in enumerate(progress.tracked(table.rows), start=2):
        _fit_height(sheet, number, cells, widths)
        sheet.append([_make_cell(sheet, text, number, name) for name, text in zip(table.columns, cells, strict=True)])


def _fit_height(sheet: Worksheet, number: int, texts: Sequence[str], widths: Sequence[int]) -> None:
    """Make a row with wrapped texts high enough. Excel would do it on opening, but LibreOffice cuts the texts off."""
    lines = max((count_lines(text, width - _PADDING) for text, width in zip(texts, widths, strict=True)), default=1)
    if lines > 1:
        sheet.row_dimensions[number].height = min(lines * _LINE_HEIGHT, _TALLEST_ROW)


def _make_cell(sheet: Worksheet, text: str, number: int, column: str) -> Cell:
    typed = read_moment(text) if isinstance(text, DateText) else number_in(text)
    # An empty string would break formulas, and turn a number entered there into text.
    if typed or (isinstance(text, FigureText | DateText) and not text):
        cell = WriteOnlyCell(sheet, typed.value if typed else None)
        cell.style = _VALUE
        if typed:
            cell.number_format = typed.number_format
        return cell
    cell = WriteOnlyCell(sheet, _escape_text(text, number, column))
    # Force the text type, so that the cell is never read as a formula or an error, even after it is edited.
    cell.data_type = "s"
    cell.style = _TEXT
    return cell


def _escape_text(text: str, number: int, column: str) -> str:
    escaped = _TO_ESCAPE.sub(lambda found: f"_x{ord(found[0]):04X}_", escape_string_cell(text))
    if len(escaped) > limits.MAX_CELL:
        raise TableError(
            f"{number}行目の「{column}」は{len(text):,}字あり、Excelのセルに入りません"
            f"（{limits.MAX_CELL:,}字まで）。CSVで出力してください。"
        )
    return str(escaped)
