"""Reads an .xls (Excel 97–2003) with xlrd, because python-calamine does not report strikethrough or hidden rows."""

import io
import struct
from collections.abc import Iterator
from functools import partial
from typing import Any

import xlrd
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH
from xlrd.compdoc import CompDoc, CompDocError

from nerima_core.common.tables import archives, limits, number_formats, old_excel_drawings, superscripts, symbols
from nerima_core.common.tables.budget import Budget, metered
from nerima_core.common.tables.controls import with_controls
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.common.tables.sheets import NOTHING, Book, Merge, NonCellContent, NonCellKind, SheetBuilder, SheetRow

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
    ArithmeticError,
    RecursionError,
    AttributeError,
)
# Budget costs in nodes: per record, and per row up to the last formatted one, which xlrd builds with all its blanks.
_RECORD_COST, _ROW_COST, _BLANKS_A_NODE = 2, 10, 4
_SHORT_SECTORS = 10_000
_LEVELS = {1: superscripts.UP, 2: superscripts.DOWN}


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read an .xls file into a Book. Raises TableError if it is not a valid .xls or is too large."""
    builder = SheetBuilder(budget)
    spend = builder.budget.spend
    try:
        options = {"formatting_info": True, "on_demand": True, "ragged_rows": True, "logfile": io.StringIO()}
        stream = _records(content)
        records = metered(stream, lambda size: spend("nodes", _RECORD_COST + size // _BLANKS_A_NODE))
        book = xlrd.open_workbook(file_contents=records, **options)
        limits.check_sheets(book.nsheets)
        drawn = old_excel_drawings.starts(stream, builder.budget)
        for index in range(book.nsheets):
            sheet = book.sheet_by_index(index)
            spend("nodes", sheet.nrows * _ROW_COST + sum(map(sheet.row_len, range(sheet.nrows))) // _BLANKS_A_NODE)
            spend("ranges", len(sheet.merged_cells))
            merges = [Merge(top + 1, left, bottom, right - 1) for top, bottom, left, right in sheet.merged_cells]
            controls, asides = old_excel_drawings.read(stream, drawn[index], builder.budget) if drawn else ([], [])
            asides += [
                NonCellContent(NonCellKind.NOTE, one.text, one.rowx + 1, one.colx)
                for one in sheet.cell_note_map.values()
            ]
            builder.add(
                sheet.name,
                _rows(book, sheet, builder.budget, asides),
                merges,
                hidden=bool(sheet.visibility),
                hidden_columns=(at for at, info in sheet.colinfo_map.items() if info.hidden or not info.width),
                asides=asides,
                complete=partial(with_controls, controls=controls, merges=merges, asides=asides, budget=builder.budget),
            )
            book.unload_sheet(index)
    except TableError:
        raise
    except _UNREADABLE as error:
        raise TableError(_BROKEN) from error
    return Book(name, "xls", builder.sheets)


def _records(content: bytes) -> bytes:
    """Extract the workbook stream from its OLE container, with a limit on the short sectors read.

    Given the container itself, xlrd would follow a loop in the chain of short sectors forever. Content that has no
    container is returned unchanged.
    """
    if not content.startswith(archives.OLE):
        return content
    container, sectors = CompDoc(content, logfile=io.StringIO()), Budget(nodes=_SHORT_SECTORS)
    container.SSCS = metered(container.SSCS or b"", lambda _: sectors.spend("nodes"))
    for name in ("Workbook", "Book"):
        stream, start, length = container.locate_named_stream(name)
        if length and stream[start : start + len(archives.OLE)] != archives.OLE:
            return bytes(stream[start : start + length])
    raise TableError(_BROKEN)


def _rows(book: Any, sheet: Any, budget: Budget, asides: list[NonCellContent]) -> Iterator[SheetRow]:
    runs = sheet.rich_text_runlist_map
    for index in range(sheet.nrows):
        width = len(bytes(sheet.row_types(index)).rstrip(bytes([xlrd.XL_CELL_EMPTY, xlrd.XL_CELL_BLANK])))
        if not width:
            continue
        budget.spend("nodes", width + sum(len(runs.get((index, at), ())) for at in range(width) if runs))
        texts, unstruck = [""] * width, {}
        for at, cell in enumerate(sheet.row_slice(index, 0, width)):
            if cell.value != "":
                texts[at], left, unread = _texts(book, cell, runs.get((index, at), []))
                if unread.text:
                    asides.append(unread._replace(row=index + 1, column=at))
                if left != texts[at]:
                    unstruck[at] = left
                if not texts[at] and cell.value:
                    asides.append(NonCellContent(NonCellKind.HIDDEN, str(cell.value).removesuffix(".0"), index + 1, at))
        info = sheet.rowinfo_map.get(index)
        yield SheetRow(index + 1, texts, bool(info and info.hidden), unstruck or NOTHING)


def _texts(book: Any, cell: Any, runs: list[tuple[int, int]]) -> tuple[str, str, NonCellContent]:
    """Return a cell's displayed text, that text without struck-through parts, and any content that was not understood.

    `runs` lists `(start, font index)` for each formatting run after the first, which has the cell's font.
    """
    style = book.xf_list[cell.xf_index]
    code = book.format_map[style.format_key].format_str or number_formats.BUILT_IN.get(style.format_key, "General")
    if cell.ctype == xlrd.XL_CELL_TEXT:
        runs = [(0, style.font_index), *runs]
        ends = [*(start for start, _ in runs[1:]), None]
        parts = [(cell.value[start:end], book.font_list[font]) for (start, font), end in zip(runs, ends, strict=True)]
        levels = [(symbols.to_unicode(text, font.name), _LEVELS.get(font.escapement, "")) for text, font in parts]
        shown, unread = superscripts.to_plain_text(levels)
        kept = [one for one, (_, font) in zip(shown, parts, strict=True) if not font.struck_out]
        text, left = (number_formats.shown_text(unescape_formula("".join(one)), code) for one in (shown, kept))
        return text, left, NonCellContent(NonCellKind.RAISED, unread)
    if cell.ctype == xlrd.XL_CELL_BOOLEAN:
        text = number_formats.shown_text("TRUE" if cell.value else "FALSE", code)
    elif cell.ctype == xlrd.XL_CELL_ERROR:
        text = str(xlrd.error_text_from_code[cell.value])
    else:
        text = number_formats.shown_number(cell.value, code, MAC_EPOCH if book.datemode else WINDOWS_EPOCH)
    left = "" if book.font_list[style.font_index].struck_out else text
    return text, left, NonCellContent(NonCellKind.FORMAT, code * number_formats.is_unsupported_format(code))
