"""Reads an .xls (Excel 97–2003)."""

import io
import struct
from collections.abc import Iterator
from typing import Any

import xlrd
from xlrd.compdoc import CompDoc, CompDocError

from common.tables import archives, limits
from common.tables.budget import Budget, metered
from common.tables.guards import unguard
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, Merge, SheetBuilder, SheetRow
from common.tables.values import moment_text, number_text

_BROKEN = (
    "古いExcelの形式（.xls）として開けません。パスワードを外し、「Excelブック（.xlsx）」として保存し直してください。"
)
_UNREADABLE = (
    xlrd.XLRDError,
    CompDocError,
    struct.error,
    AssertionError,
    ValueError,
    LookupError,
    TypeError,
    OverflowError,
    RecursionError,
    AttributeError,
)
# In nodes: a record, and a row up to the last that is formatted, which xlrd builds with all its blanks.
_RECORD_COST, _ROW_COST, _BLANKS_A_NODE = 2, 10, 4
_SHORT_SECTORS = 10_000


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """TableError when it is no .xls, or too large."""
    builder = SheetBuilder(budget)
    spend = builder.budget.spend
    try:
        options = {"formatting_info": True, "on_demand": True, "ragged_rows": True, "logfile": io.StringIO()}
        records = metered(_records(content), lambda size: spend("nodes", _RECORD_COST + size // _BLANKS_A_NODE))
        book = xlrd.open_workbook(file_contents=records, **options)
        limits.check_sheets(book.nsheets)
        for index in range(book.nsheets):
            sheet = book.sheet_by_index(index)
            spend("nodes", sheet.nrows * _ROW_COST + sum(map(sheet.row_len, range(sheet.nrows))) // _BLANKS_A_NODE)
            spend("ranges", len(sheet.merged_cells))
            merges = [Merge(top + 1, left, bottom, right - 1) for top, bottom, left, right in sheet.merged_cells]
            builder.add(sheet.name, _rows(book, sheet, builder.budget), merges, hidden=bool(sheet.visibility))
            book.unload_sheet(index)
    except TableError:
        raise
    except _UNREADABLE as error:
        raise TableError(_BROKEN) from error
    return Book(name, "xls", builder.sheets)


def _records(content: bytes) -> bytes:
    """The workbook without its container, in whose chain of short sectors xlrd would follow a loop for ever."""
    if not content.startswith(archives.OLE):
        return content
    container, sectors = CompDoc(content, logfile=io.StringIO()), Budget(nodes=_SHORT_SECTORS)
    container.SSCS = metered(container.SSCS or b"", lambda _: sectors.spend("nodes"))
    for name in ("Workbook", "Book"):
        stream, start, length = container.locate_named_stream(name)
        if length and stream[start : start + len(archives.OLE)] != archives.OLE:
            return bytes(stream[start : start + length])
    raise TableError(_BROKEN)


def _rows(book: Any, sheet: Any, budget: Budget) -> Iterator[SheetRow]:
    for index in range(sheet.nrows):
        width = len(bytes(sheet.row_types(index)).rstrip(bytes([xlrd.XL_CELL_EMPTY, xlrd.XL_CELL_BLANK])))
        if not width:
            continue
        cells = sheet.row_slice(index, 0, width)
        texts = [_text(book, cell) for cell in cells]
        runs = sheet.rich_text_runlist_map
        budget.spend("nodes", width + sum(len(runs.get((index, at), ())) for at in range(width) if runs))
        left = {
            at: _unstruck(book, cells[at], text, runs.get((index, at), [])) for at, text in enumerate(texts) if text
        }
        unstruck = {at: text for at, text in left.items() if text != texts[at]}
        info = sheet.rowinfo_map.get(index)
        yield SheetRow(index + 1, texts, bool(info and info.hidden), unstruck or NOTHING)


def _text(book: Any, cell: Any) -> str:
    if cell.ctype == xlrd.XL_CELL_DATE:
        moment = xlrd.xldate_as_datetime(cell.value, book.datemode)
        return moment_text(moment.time() if cell.value < 1 else moment)
    if cell.ctype == xlrd.XL_CELL_NUMBER:
        return number_text(cell.value, book.format_map[book.xf_list[cell.xf_index].format_key].format_str)
    if cell.ctype == xlrd.XL_CELL_BOOLEAN:
        return "TRUE" if cell.value else "FALSE"
    if cell.ctype == xlrd.XL_CELL_ERROR:
        return str(xlrd.error_text_from_code[cell.value])
    return unguard(cell.value)


def _unstruck(book: Any, cell: Any, text: str, runs: list[tuple[int, int]]) -> str:
    """`runs` are (start, font); the text before the first has the cell's font."""
    runs = [(0, book.xf_list[cell.xf_index].font_index), *runs]
    ends = [*(start for start, _ in runs[1:]), len(text)]
    parts = zip(runs, ends, strict=True)
    return "".join(text[start:end] for (start, font), end in parts if not book.font_list[font].struck_out)
