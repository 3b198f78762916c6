"""Writes a list as a CSV or .xlsx file that Excel can open and `read_book` can read back."""

import csv
import io
import re
import unicodedata
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, BinaryIO

from nerima_core.common import progress
from nerima_core.common.tables import limits
from nerima_core.common.tables.cp932 import code_points, in_cp932, twins, units, with_windows_forms
from nerima_core.common.tables.datatypes import CONDITIONS_SHEET, Replacement, TableError, Written
from nerima_core.common.tables.formula_escaping import escape_formula, escape_string_cell
from nerima_core.common.tables.numeric_cells import FigureText, number_in

CSV_ENCODINGS = ("cp932", "utf-8-sig", "utf-8")
_FIRST_ROW = 2  # the header is row 1
_NARROW, _WIDE = 8, 60
# Escape characters that XML cannot contain, the carriage return (which XML would normalize), and literal text that
# looks like Excel's _xHHHH_ escape.
_TO_ESCAPE = re.compile("[\x00-\x08\x0b-\x1f\ufffe\uffff]|_(?=x[0-9A-Fa-f]{4}_)")
_WIDTH_SAMPLE = 500


def csv_bytes(columns: Sequence[str], rows: Iterable[Sequence[str]], encoding: str) -> Written:
    """Return the table as CSV, with formulas escaped, together with the characters that had to be replaced.

    `encoding` is "cp932", "utf-8-sig" (with the BOM that Excel needs) or "utf-8"; any other raises ValueError. In
    CP932, characters such as 〜 become their Windows equivalents, an ideographic variation sequence loses its selector,
    and any other unsupported character becomes 〓. Each replacement is reported with its row and column: equivalents in
    `twins`, losses in `replaced`.
    """
    if encoding not in CSV_ENCODINGS:
        raise ValueError(f"{encoding} is none of {CSV_ENCODINGS}")
    text = io.StringIO(newline="")
    writer = csv.writer(text, quoting=csv.QUOTE_ALL)
    written = Written(b"", [], [])
    for number, cells in enumerate(progress.tracked((columns, *progress.tracked(rows))), start=_FIRST_ROW - 1):
        if encoding == "cp932":
            cells = [_to_cp932(number, name, cell, written) for name, cell in zip(columns, cells, strict=True)]
        writer.writerow([escape_formula(cell) for cell in cells])
    return replace(written, content=text.getvalue().encode(encoding))


def write_csv(file: BinaryIO, columns: Sequence[str], rows: Iterable[Sequence[str]]) -> int:
    """Stream the table to `file` as UTF-8 CSV with a BOM, close `file`, and return the number of data rows.

    The format is that of `csv_bytes`, with formulas escaped, but the table may be of any length.
    """
    count = 0
    with io.TextIOWrapper(file, "utf-8-sig", newline="") as text:
        writer = csv.writer(text, quoting=csv.QUOTE_ALL)
        writer.writerow([escape_formula(name) for name in columns])
        for cells in rows:
            writer.writerow([escape_formula(cell) for cell in cells])
            count += 1
    return count


def xlsx_bytes(
    columns: Sequence[str],
    rows: Iterable[Sequence[str]],
    title: str = "一覧",
    conditions: Sequence[Sequence[str]] = (),
    figure_columns: Collection[str] = (),
) -> bytes:
    """Return the table as an .xlsx file. An exact `FigureText` becomes a number, and every other cell is text.

    `conditions` go on a second sheet. Columns are formatted as text, so that later input stays text too, except for
    those that contain figures or are in `figure_columns`. Raises TableError for a cell that is too long for Excel.
    """
    from openpyxl import Workbook  # seldom needed, and slow to load at each start
    from openpyxl.styles import Font
    from openpyxl.utils import get_column_letter

    rows = list(progress.tracked(rows))
    texts = [[_escape_for_excel(1, name, name) for name in columns]]
    for number, cells in enumerate(progress.tracked(rows), start=_FIRST_ROW):
        texts.append([_escape_for_excel(number, name, cell) for name, cell in zip(columns, cells, strict=True)])
    book = Workbook(write_only=True)
    sheet = book.create_sheet(re.sub(r"[\[\]:*?/\\]", "・", title)[:31])  # what Excel allows in a sheet's name
    sheet.freeze_panes = "A2"
    for position, width in enumerate(_widths(columns, rows), start=1):
        dimension = sheet.column_dimensions[get_column_letter(position)]
        dimension.width = width
        has_figures = any(isinstance(cells[position - 1], FigureText) for cells in rows)
        if not has_figures and columns[position - 1] not in figure_columns:
            dimension.number_format = "@"
    sheet.append([_cell(sheet, text, font=Font(bold=True)) for text in texts[0]])
    file = io.BytesIO()
    try:
        for line in progress.tracked(texts[1:]):
            sheet.append([_cell(sheet, text) for text in line])
        if conditions:
            _add_conditions(book, [*conditions, ("件数", FigureText(f"{len(rows):,}件"))])
    finally:
        book.save(file)  # also after an error, because only saving removes the sheet's temporary file
    return file.getvalue()


def _add_conditions(book: Any, lines: Sequence[Sequence[str]]) -> None:
    sheet = book.create_sheet(CONDITIONS_SHEET)
    sheet.column_dimensions["B"].width = _WIDE
    for number, cells in enumerate(lines, start=1):
        sheet.append([_cell(sheet, _escape_for_excel(number, CONDITIONS_SHEET, text)) for text in cells])


def _to_cp932(number: int, column: str, cell: str, written: Written) -> str:
    """Return the cell's text with only CP932 characters, and record each replaced character in `written`."""
    if in_cp932(cell):
        return cell
    for character, form in twins(cell):
        written.twins.append(Replacement(number, column, character, code_points(character), form))
    cell = with_windows_forms(cell)
    if in_cp932(cell):
        return cell
    forms = list(units(cell))
    written.replaced.extend(
        Replacement(number, column, character, code_points(character), form)
        for character, form in forms
        if form != character
    )
    return "".join(form for _, form in forms)


def _escape_for_excel(number: int, column: str, cell: str) -> str:
    """Escape a cell's text for an .xlsx file. Raises TableError if it is too long for an Excel cell."""
    text = _TO_ESCAPE.sub(lambda found: f"_x{ord(found[0]):04X}_", escape_string_cell(cell))
    if len(text) > limits.MAX_CELL:
        raise TableError(
            f"{number}行目の「{column}」は{len(cell):,}字あり、Excelのセルに入りません"
            f"（{limits.MAX_CELL:,}字まで）。CSVで出力してください。"
        )
    if isinstance(cell, FigureText):
        return FigureText(text)
    return text


def _cell(sheet: Any, text: str, font: Any = None) -> Any:
    from openpyxl.cell import WriteOnlyCell

    if number := number_in(text):
        cell = WriteOnlyCell(sheet, number.value)
        cell.number_format = number.number_format
        return cell
    if isinstance(text, FigureText) and not text:
        return None  # an empty string would break formulas, and turn a number entered there into text
    cell = WriteOnlyCell(sheet, str(text))
    # Force the text type, so that the cell is never read as a formula or an error, even after it is edited.
    cell.data_type = "s"
    cell.number_format = "@"
    if font is not None:
        cell.font = font
    return cell


def _widths(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> list[int]:
    """Return each column's width, fitted to its longest line in the first rows, within fixed limits."""
    longest = [0] * len(columns)
    for cells in (columns, *islice(rows, _WIDTH_SAMPLE)):
        for position, cell in enumerate(cells):
            longest[position] = max(longest[position], *map(_width, cell.split("\n")))
    return [min(max(width + 2, _NARROW), _WIDE) for width in longest]


def _width(line: str) -> int:
    return sum(2 if unicodedata.east_asian_width(character) in "FWA" else 1 for character in line[:_WIDE])
