"""Reads an .xlsx: every sheet, each cell as the text that a person would type for it."""

import io
import re
import warnings
import zipfile
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from defusedxml import DefusedXmlException
from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.utils.datetime import from_excel
from openpyxl.utils.exceptions import InvalidFileException

from common.tables import archives, excel_layout, limits
from common.tables.guards import unguard
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, SheetBuilder, SheetRow
from common.tables.values import moment_text, number_text

# Excel's last row; a file that names a later one is made to keep a reader busy.
_LAST_ROW = 1_048_576
_LAST_COLUMN = 16_384
_BROKEN = "Excelファイルとして開けません。Excelで開いて保存し直してください。"
# All that openpyxl says of a book that it cannot make sense of; both its parsers of XML raise a SyntaxError.
_UNREADABLE = (
    zipfile.BadZipFile, InvalidFileException, SyntaxError, DefusedXmlException,
    ValueError, KeyError, IndexError, TypeError, AttributeError,
)  # fmt: skip
# A character that XML cannot hold, as Excel writes it in a text (ECMA-376, ST_Xstring).
_ESCAPED = re.compile("_x(00(?:0[1-9A-F]|1[0-9A-F]|5F)|FFF[EF])_")
# Built into Japanese Excel and never written out in the file, so openpyxl takes them for numbers (ECMA-376, 18.8.30).
_JAPANESE_DATES = frozenset({*range(27, 37), *range(50, 59)})
_ERA_FORMAT = re.compile("g+e", re.IGNORECASE)
_LAST_SERIAL = 2_958_465  # 9999-12-31


def read(name: str, content: bytes) -> Book:
    """TableError when it is no .xlsx, or too large."""
    has_formulas = archives.has_formulas(content)
    try:
        with warnings.catch_warnings():
            # openpyxl warns of what it leaves out (rules of validation, drawings): nothing that a table needs.
            warnings.simplefilter("ignore", UserWarning)
            return _read(name, content, has_formulas=has_formulas)
    except TableError:
        raise
    except _UNREADABLE as error:
        raise TableError(_BROKEN) from error


def _read(name: str, content: bytes, *, has_formulas: bool) -> Book:
    layouts = excel_layout.read(content)
    book = load_workbook(io.BytesIO(content), read_only=True, data_only=True, rich_text=True)
    typed = load_workbook(io.BytesIO(content), read_only=True) if has_formulas else None
    builder = SheetBuilder()
    for sheet in book.worksheets:
        layout = layouts[sheet.title]
        rows = _rows(sheet, layout.hidden_rows)
        if typed:
            rows = _with_formulas(rows, _rows(typed[sheet.title], set()))
        builder.add(sheet.title, rows, layout.merges, hidden=sheet.sheet_state != "visible")
    formulas = "数式のセルがあります。計算された値を、値がないときは式そのものを文字として読み取りました。"
    return Book(name, "xlsx", builder.sheets, [formulas] if has_formulas else [])


def _rows(sheet: Any, hidden: set[int]) -> Iterator[SheetRow]:
    """A size that the sheet declares is not believed."""
    sheet.reset_dimensions()
    epoch = sheet.parent.epoch
    for number, cells in enumerate(sheet.iter_rows(), start=1):
        if number > _LAST_ROW or len(cells) > _LAST_COLUMN:
            raise TableError(_BROKEN)
        texts = [_text(cell, epoch) for cell in cells]
        filled = (at for at, text in enumerate(texts[: limits.MAX_COLUMNS]) if text)
        unstruck = {at: left for at in filled if (left := _unstruck(cells[at])) is not None}
        yield SheetRow(number, texts, number in hidden, unstruck or NOTHING)


def _with_formulas(values: Iterator[SheetRow], typed: Iterator[SheetRow]) -> Iterator[SheetRow]:
    """The value of each cell; the formula, as a text, where no value was kept with it."""
    for row, formulas in zip(values, typed, strict=True):
        row.cells = [cell or formula for cell, formula in zip(row.cells, formulas.cells, strict=True)]
        yield row


def _text(cell: Any, epoch: Any) -> str:
    value = cell.value
    if value is None:
        return ""
    if isinstance(value, str | CellRichText):
        return _unescaped(str(value))
    if isinstance(value, bool):
        return "TRUE" if value else "FALSE"
    if not isinstance(value, int | float):
        return moment_text(value)
    if 0 <= value <= _LAST_SERIAL and _is_japanese_date(cell.style_array.numFmtId, cell.number_format):
        return moment_text(from_excel(value, epoch))
    return number_text(value, cell.number_format)


@lru_cache(maxsize=64)
def _is_japanese_date(key: int, number_format: str) -> bool:
    return key in _JAPANESE_DATES or bool(_ERA_FORMAT.search(re.sub('"[^"]*"|General', "", number_format, flags=re.I)))


def _unescaped(text: str) -> str:
    return unguard(_ESCAPED.sub(lambda code: chr(int(code[1], 16)), text))


def _unstruck(cell: Any) -> str | None:
    """What is not struck through; None where nothing is. A run without a font of its own has the cell's."""
    is_struck = bool(cell.font.strike)
    if not isinstance(cell.value, CellRichText):
        return "" if is_struck else None
    kept = [run for run in cell.value if not (run.font.strike if isinstance(run, TextBlock) else is_struck)]
    return _unescaped("".join(map(str, kept))) if len(kept) < len(cell.value) else None
