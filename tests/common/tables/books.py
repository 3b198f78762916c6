"""Excel files as strangers send them."""

import io
import struct
import zipfile

from docx import Document
from openpyxl import Workbook

from nerima_core.common.tables.writer import xlsx_bytes


def book(*rows, more_sheets=(), formats=None) -> bytes:
    """An xlsx with these rows on its first sheet; `formats` are {cell: number format}."""
    workbook = Workbook()
    sheet = workbook.active
    for row in rows:
        sheet.append(row)
    for cell, number_format in (formats or {}).items():
        sheet[cell].number_format = number_format
    for title in more_sheets:
        workbook.create_sheet(title).append(["別の表"])
    file = io.BytesIO()
    workbook.save(file)
    return file.getvalue()


def repacked(changes: dict[str, bytes]) -> bytes:
    """A small xlsx with some of its parts replaced or added."""
    return zipped(_parts(xlsx_bytes(["業務の名称"], [["区税の業務"]])) | changes)


def with_sheet(xml: str) -> bytes:
    """An xlsx whose only sheet is this XML."""
    return repacked({"xl/worksheets/sheet1.xml": xml.encode()})


def zipped(parts: dict[str, bytes]) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return file.getvalue()


def _parts(content: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
WORD = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'


def xlsx(rows: str, after: str = "", **parts: str) -> bytes:
    """From the XML of its rows; `parts` (styles, sharedStrings) from what stands within their root."""
    more = {f"xl/{name}.xml": f"<a {MAIN}>{xml}</a>".encode() for name, xml in parts.items()}
    sheet = f"<worksheet {MAIN}><sheetData>{rows}</sheetData>{after}</worksheet>"
    return repacked({"xl/worksheets/sheet1.xml": sheet.encode(), **more})


def xlsx_row(number: int, *texts: str, more: str = "") -> str:
    cells = (f'<c r="{chr(65 + at)}{number}" t="str"><v>{text}</v></c>' for at, text in enumerate(texts))
    return f'<row r="{number}">{"".join(cells)}{more}</row>'


def ods(*rows: str) -> bytes:
    names = " ".join(
        f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for name in ("office", "table", "text")
    )
    table = f'<office:document-content {names}><table:table table:name="表">{"".join(rows)}</table:table>'
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("content.xml", f"{table}</office:document-content>", zipfile.ZIP_DEFLATED)
    return file.getvalue()


def ods_row(*texts: str, times: int = 1, across: int = 1) -> str:
    """With the empty cells to the sheet's edge, as LibreOffice writes them."""
    cell = '<table:table-cell table:number-columns-repeated="{}">{}</table:table-cell>'
    cells = "".join(cell.format(across, f"<text:p>{text}</text:p>") for text in texts) + cell.format(16_000, "")
    return f'<table:table-row table:number-rows-repeated="{times}">{cells}</table:table-row>'


def docx(body: str, files: dict[str, bytes] | None = None, **parts: str) -> bytes:
    """From the XML of its body; `parts` (styles, numbering) from what stands within their root."""
    file = io.BytesIO()
    Document().save(file)
    parts["document"] = f"<w:body>{body}</w:body>"
    more = {f"word/{name}.xml": f"<w:{name} {WORD}>{xml}</w:{name}>".encode() for name, xml in parts.items()}
    return zipped(_parts(file.getvalue()) | more | (files or {}))


def docx_row(*texts: str, span: int = 1) -> str:
    cell = '<w:tc><w:tcPr><w:gridSpan w:val="{}"/></w:tcPr><w:p><w:r><w:t>{}</w:t></w:r></w:p></w:tc>'
    return f"<w:tr>{''.join(cell.format(span, text) for text in texts)}</w:tr>"


def xls(*cells: tuple[int, int], sheets: int = 1, drawn: bytes = b"") -> bytes:
    """The records of a workbook whose sheets all point to the same numbers at these (row, column), and `drawn`."""

    def record(code: int, form: str = "", *values: object) -> bytes:
        return struct.pack(f"<HH{form}", code, struct.calcsize(f"<{form}"), *values)

    font = record(0x31, "14xBB1s", 1, 0, b"a")
    head = record(0x809, "HH12x", 0x600, 5) + record(0x42, "H", 1200) + font + record(0xE0, "20x") * 16
    head += record(0xEB) if drawn else b""
    start = len(head) + sheets * 13 + 4
    numbers = b"".join(record(0x203, "HHHd", row, column, 0, 1) for row, column in cells)
    names = record(0x85, "iBBBB1s", start, 0, 0, 1, 0, b"a") * sheets
    return head + names + record(10) + record(0x809, "HH12x", 0x600, 16) + numbers + drawn + record(10)
