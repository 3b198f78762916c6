"""Reads an uploaded CSV, Excel, LibreOffice Calc or Word file into sheets of cells."""

import csv
import io
import re
from collections.abc import Iterable, Iterator
from importlib import import_module
from pathlib import PurePath

from nerima_core.common.file_formats import ARCHIVE, format_name
from nerima_core.common.tables import archives, html_tables, limits
from nerima_core.common.tables.budget import Budget, OverBudget
from nerima_core.common.tables.datatypes import CONDITIONS_SHEET, TALLY_SHEET, TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.common.tables.sheets import Book, Sheet, SheetBuilder, SheetRow
from nerima_core.common.text import strip_invisible

CSV_SUFFIXES = (".csv", ".txt", ".tsv")
EXCEL_SUFFIX = ".xlsx"
# Each reader is imported only when a file needs it, because loading them would slow down every start.
_READERS = {EXCEL_SUFFIX: "excel", ".xls": "old_excel", ".ods": "open_document", ".docx": "word"}
ACCEPTED = (*CSV_SUFFIXES, *_READERS)
_OTHER_KINDS = {
    ".xlsm": "マクロ付きのExcel（.xlsm）は取り込めません。",
    ".xlsb": "Excelのバイナリ形式（.xlsb）は取り込めません。",
}
_SAVE_AS = "「Excelブック（.xlsx）」またはCSVとして保存し直してください。"
_DELIMITERS = ",\t;"
# an OLE container, or bare BIFF records
_OLD_EXCEL = (archives.OLE, b"\x09\x08", b"\x09\x04", b"\x09\x02", b"\x09\x00\x04\x00")
_MARKUP = re.compile(r"\s*<(?:[!?]|html|head|meta|body|table|style|div|h\d|p\b|workbook)", re.IGNORECASE)
_FIRST_LINES = 30  # the header is expected within this many lines


def is_quick_to_read(files: Iterable[tuple[str, bytes]]) -> bool:
    """Return whether the files are read, or rejected, quickly enough for a user to wait for the result.

    `files` are (name, content) pairs.
    """
    budget = Budget(**limits.AT_ONCE)
    try:
        for name, content in files:
            read_book(name, content, budget)
    except TableError as refusal:
        return not isinstance(refusal, OverBudget) or refusal.is_final
    return True


def read_book(filename: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read the sheets of a CSV, .xlsx, .xls or .ods file, or the tables of a .docx file.

    An export's sheets of filters and counts are left out unless there is no other sheet. The format of an .xls file
    is detected from its content, which is often text or HTML. The files of one upload share a `budget`.

    Raises TableError, with a Japanese message, for any other file and for one that exceeds `common.tables.limits`.
    """
    limits.check_size(len(content))
    suffix = PurePath(filename.strip()).suffix.lower()
    archives.reject_password_protected(content)
    if suffix in _OTHER_KINDS:
        raise TableError(_OTHER_KINDS[suffix] + _SAVE_AS)
    if suffix == ".doc":
        raise TableError("古いWordの形式（.doc）は取り込めません。「Word文書（.docx）」として保存し直してください。")
    if suffix not in ACCEPTED:
        raise TableError(f"この種類のファイル（{suffix or '拡張子なし'}）は取り込めません。{_SAVE_AS}")
    if content.startswith(archives.OLE) and suffix != ".xls":
        actual = format_name(content) or "古いExcelの形式（.xls）など"
        raise TableError(f"名前は{suffix}ですが、中身は{actual}です。{_SAVE_AS}")
    is_export = suffix == ".xls" and not content.startswith(_OLD_EXCEL)
    if is_export and content.startswith(archives.ZIP):
        suffix, is_export = EXCEL_SUFFIX, False
    if suffix in _READERS and not is_export:
        book: Book = import_module(f"nerima_core.common.tables.{_READERS[suffix]}").read(filename, content, budget)
        book.sheets = _without_export_notes(book.sheets) or book.sheets
        return book
    if content.startswith(archives.ZIP):
        actual = format_name(content) or ARCHIVE
        raise TableError(f"名前は{suffix}ですが、中身はCSVではありません。{actual}です。{_SAVE_AS}")
    decoded = decode(content)
    if is_export and decoded.text.startswith("MIME-Version"):
        raise TableError(f"名前は.xlsですが、中身は単一ファイルのWebページです。Excelで開き、{_SAVE_AS}")
    if is_export and _MARKUP.match(decoded.text):
        return html_tables.read(filename, decoded.text, budget)
    # Exports write ="0102" to stop Excel from dropping the leading zero.
    text = re.sub(r'(?m)(?<![^\t,;\n])=("[^"\n]*")(?=[\t,;\r]|$)', r"\1", decoded.text) if is_export else decoded.text
    builder = SheetBuilder(budget)
    builder.add("", _csv_rows(text, _delimiter(text)))
    return Book(filename, decoded.encoding, builder.sheets)


def read_as_seen(filename: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read a file for an import: like `read_book`, but without invisible characters and blank rows.

    See `common.text.strip_invisible` for the characters that are removed.
    """
    book = read_book(filename, content, budget)
    for sheet in book.sheets:
        for row in sheet.rows:
            row.cells = [cell and strip_invisible(cell) for cell in row.cells]
            if row.unstruck:
                row.unstruck = {at: strip_invisible(text) for at, text in row.unstruck.items()}
            if row.covered:
                row.covered = {at: one._replace(text=strip_invisible(one.text)) for at, one in row.covered.items()}
        sheet.rows = [row for row in sheet.rows if any(row.cells)]
    return book


def _without_export_notes(sheets: list[Sheet]) -> list[Sheet]:
    if all(sheet.name != CONDITIONS_SHEET for sheet in sheets):
        return sheets  # in a file that is no export, a sheet named 集計 may hold the rows
    return [sheet for sheet in sheets if sheet.name not in (CONDITIONS_SHEET, TALLY_SHEET)]


def _delimiter(text: str) -> str:
    """Guess the CSV delimiter: the one that occurs outside quotes in the most of the first lines.

    A single line is not enough, because a title line has no delimiter and free text may contain any.
    """
    lines = "".join(text[:100_000].split('"')[::2]).splitlines()[:_FIRST_LINES]
    counts = {one: [line.count(one) for line in lines if one in line] for one in _DELIMITERS}
    return max(_DELIMITERS, key=lambda one: (len(counts[one]), counts[one][:1]))


def _csv_rows(text: str, delimiter: str) -> Iterator[SheetRow]:
    """Parse CSV text and yield its non-empty rows, numbered as a spreadsheet would number them.

    An empty line counts as a row; a line break inside quotes does not.
    """
    if max(text.count("\n"), text.count("\r")) > limits.LAST_ROW:
        raise TableError(limits.TOO_MANY_ROWS)
    number = length = 0

    def lines() -> Iterator[str]:
        nonlocal length
        for line in io.StringIO(text, newline=""):
            length += len(line)
            if length > limits.MAX_LINE:  # stop before the line is split into millions of cells
                raise csv.Error("field limit")
            yield line

    try:
        for number, cells in enumerate(csv.reader(lines(), delimiter=delimiter, strict=True), start=1):
            length = 0
            if any(cells):
                yield SheetRow(number, [cell and unescape_formula(cell) for cell in cells])
    except csv.Error as error:
        too_long = f"に長すぎる値があります（1つの値は{limits.MAX_TEXT:,}文字、1行は{limits.MAX_LINE:,}文字まで）"
        what = too_long if "field limit" in str(error) else "の引用符の組が合いません"
        raise TableError(f'{number + 1}行目{what}。引用符（"）の閉じ忘れがないか確認してください。') from error
