"""表の読み取り: one uploaded file as sheets or as a table, whatever a Japanese office calls a table; or a refusal."""

import csv
import io
from collections.abc import Iterator
from importlib import import_module
from pathlib import PurePath

from django.core.files.uploadedfile import UploadedFile

from common.tables import archives, limits
from common.tables.assembling import assemble
from common.tables.decoding import LABELS, decode
from common.tables.guards import unguard
from common.tables.shapes import Table, TableError
from common.tables.sheets import Book, SheetBuilder, SheetRow

CSV_SUFFIXES = (".csv", ".txt", ".tsv")
EXCEL_SUFFIX = ".xlsx"
# Imported when a file needs one: they are slow to load at each start.
_READERS = {EXCEL_SUFFIX: "excel", ".xls": "old_excel", ".ods": "open_document", ".docx": "word"}
ACCEPTED = (*CSV_SUFFIXES, *_READERS)
_OTHER_KINDS = {
    ".xlsm": "マクロ付きのExcel（.xlsm）は取り込めません。",
    ".xlsb": "Excelのバイナリ形式（.xlsb）は取り込めません。",
}
_SAVE_AS = "「Excelブック（.xlsx）」またはCSVとして保存し直してください。"
_DELIMITERS = ",\t;"
_FIRST_LINES = 30  # among which the header stands


def read_upload(upload: UploadedFile) -> Table:
    """`read_table` for an uploaded file, refused by its size before it is read into memory."""
    limits.check_size(upload.size or 0)
    return read_table(upload.name or "", upload.read())


def read_table(filename: str, content: bytes) -> Table:
    """The plain table of a CSV or of a book's first visible sheet: one header, and the rows under it.

    TableError, in Japanese, as `read_book`, and for a table whose rows do not fit its header.
    """
    book = read_book(filename, content)
    sheet = next((sheet for sheet in book.sheets if not sheet.is_hidden), None)
    if sheet is None:
        raise TableError("Excelファイルに表示されているシートがありません。")
    first = f"シートは{len(book.sheets)}枚あります。最初のシート「{sheet.name}」だけを読み取りました。"
    notes = [first, *book.warnings] if len(book.sheets) > 1 else book.warnings
    rows = ((row.number, row.cells) for row in sheet.rows)
    return assemble(rows, encoding=book.encoding, label=LABELS[book.encoding], warnings=notes, padded=not book.is_text)


def read_book(filename: str, content: bytes) -> Book:
    """The sheets of a CSV (UTF-8 or CP932), an .xlsx, .xls or .ods, or the tables of a .docx.

    TableError, in Japanese, for everything else and beyond `common.tables.limits`.
    """
    limits.check_size(len(content))
    suffix = PurePath(filename.strip()).suffix.lower()
    archives.refuse_locked(content)
    if suffix in _OTHER_KINDS:
        raise TableError(_OTHER_KINDS[suffix] + _SAVE_AS)
    if suffix == ".doc":
        raise TableError("古いWordの形式（.doc）は取り込めません。「Word文書（.docx）」として保存し直してください。")
    if suffix not in ACCEPTED:
        raise TableError(f"この種類のファイル（{suffix or '拡張子なし'}）は取り込めません。{_SAVE_AS}")
    if content.startswith(archives.OLE) and suffix != ".xls":
        raise TableError(f"名前は{suffix}ですが、中身は古いExcelの形式（.xls）です。{_SAVE_AS}")
    if suffix in _READERS:
        book: Book = import_module(f"common.tables.{_READERS[suffix]}").read(filename, content)
        return book
    if content.startswith(archives.ZIP):
        raise TableError(f"名前は{suffix}ですが、中身はCSVではありません（Excelまたは圧縮ファイルです）。{_SAVE_AS}")
    decoded, builder = decode(content), SheetBuilder()
    builder.add("", _split(decoded.text, _delimiter(decoded.text)))
    return Book(filename, decoded.encoding, builder.sheets)


def _delimiter(text: str) -> str:
    """The one that stands, outside quotes, in most of the first lines: a title has none, and a text may have any."""
    lines = "".join(text[:100_000].split('"')[::2]).splitlines()[:_FIRST_LINES]
    counts = {one: [line.count(one) for line in lines if one in line] for one in _DELIMITERS}
    return max(_DELIMITERS, key=lambda one: (len(counts[one]), counts[one][:1]))


def _split(text: str, delimiter: str) -> Iterator[SheetRow]:
    """The rows under the numbers that a spreadsheet gives them: an empty line counts, a line break in quotes not."""
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, strict=True)
    number = 0
    try:
        for number, cells in enumerate(reader, start=1):
            yield SheetRow(number, [unguard(cell) for cell in cells])
    except csv.Error as error:
        what = "に長すぎる値があります" if "field limit" in str(error) else "の引用符の組が合いません"
        raise TableError(f'{number + 1}行目{what}。引用符（"）の閉じ忘れがないか確認してください。') from error
