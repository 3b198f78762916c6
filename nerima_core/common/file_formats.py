"""Identifies common office file formats, so that an error message can say what a rejected file is."""

import re
import zipfile
from io import BytesIO

from nerima_core.common.tables.archives import OLE, ZIP, has_too_many_parts

ARCHIVE = "圧縮ファイル（ZIP）"
WORKBOOK = "Excelブック（.xlsx）"
MACRO_WORKBOOK = "マクロ付きのExcelブック（.xlsm）"
OLD_WORKBOOK = "Excel 97-2003ブック（.xls）"
TEXT = "テキスト形式のファイル"

_HEAD = 2000
_BEGINNINGS = {
    rb"%PDF-": "PDF",
    rb"\x89PNG": "PNG画像",
    rb"\xff\xd8\xff": "JPEG画像",
    rb"II\*\0|MM\0\*": "TIFF画像",
    rb"GIF8[79]a": "GIF画像",
    rb"BM.{4}\0{4}": "BMP画像",
    rb"RIFF.{4}WEBP": "WebP画像",
    rb".{4}ftyp(?:hei[cx]|mif1)": "HEIC画像",
    rb"\{\\rtf": "リッチテキスト（.rtf）",
    rb"PK.{28}mimetype.{0,60}opendocument\.text": "LibreOffice Writer（.odt）",
    rb"PK.{28}mimetype.{0,60}opendocument\.spreadsheet": "LibreOffice Calc（.ods）",
    rb"PK.{28}mimetype.{0,60}opendocument\.presentation": "LibreOffice Impress（.odp）",
    rb"(?i)\s*<(?:!doctype html|html)": "Webページ（HTML）",
    rb"(?i)(?=[\w-]+:)(?:.*\n)?(?:From|To|Received|Subject):": "メール（.eml）",
}
_PARTS = {
    "xl/workbook.bin": "Excelバイナリブック（.xlsb）",
    "xl/vbaProject.bin": MACRO_WORKBOOK,
    "xl/workbook.xml": WORKBOOK,
    "word/vbaProject.bin": "マクロ付きのWord文書（.docm）",
    "word/document.xml": "Word文書（.docx）",
    "ppt/presentation.xml": "PowerPoint（.pptx）",
}
_STREAMS = {
    "__substg1.0_": "Outlookのメール（.msg）",
    "PowerPoint Document": "PowerPoint 97-2003（.ppt）",
    "WordDocument": "Word 97-2003文書（.doc）",
    "Workbook": OLD_WORKBOOK,  # last, because the others may embed one
}


def format_name(content: bytes) -> str:
    """Return the Japanese name of the content's format, or "" for plain text, an unknown format or a damaged ZIP."""
    for pattern, name in _BEGINNINGS.items():
        if re.match(pattern, content[:_HEAD], re.DOTALL):
            return name
    if content.startswith(OLE):
        return next((name for stream, name in _STREAMS.items() if stream.encode("utf-16-le") in content), "")
    if content.startswith(ZIP):
        return _archive_name(content)
    return ""


def _archive_name(content: bytes) -> str:
    if has_too_many_parts(content):
        return ARCHIVE
    parts = part_names(content)
    return "" if parts is None else next((name for part, name in _PARTS.items() if part in parts), ARCHIVE)


def part_names(content: bytes) -> set[str] | None:
    """Return the names in a ZIP archive; None for a damaged one."""
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            return set(archive.namelist())
    except zipfile.BadZipFile, ValueError, NotImplementedError:
        return None
