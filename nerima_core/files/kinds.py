"""ファイルの種類: what a stored file is, told by its content; and what a purpose allows."""

from django.db import models


class FileType(models.TextChoices):
    """ファイルの種類."""

    PDF = "pdf", "PDF"
    PNG = "png", "PNG画像"
    JPEG = "jpeg", "JPEG画像"
    XLSX = "xlsx", "Excelブック（.xlsx）"
    CSV = "csv", "CSV"
    TEXT = "text", "テキスト（.txt）"
    DOCX = "docx", "Word文書（.docx）"
    XLS = "xls", "Excel 97-2003ブック（.xls）"
    ODS = "ods", "LibreOffice Calc（.ods）"
    ZIP = "zip", "ZIP"  # only made here, never taken as an upload


MEDIA_TYPES = {
    FileType.PDF: "application/pdf",
    FileType.PNG: "image/png",
    FileType.JPEG: "image/jpeg",
    FileType.XLSX: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    FileType.CSV: "text/csv",
    FileType.TEXT: "text/plain",
    FileType.DOCX: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    FileType.XLS: "application/vnd.ms-excel",
    FileType.ODS: "application/vnd.oasis.opendocument.spreadsheet",
    FileType.ZIP: "application/zip",
}
SUFFIXES = {
    FileType.PDF: [".pdf"],
    FileType.PNG: [".png"],
    FileType.JPEG: [".jpg", ".jpeg"],
    FileType.XLSX: [".xlsx"],
    FileType.CSV: [".csv", ".tsv"],
    FileType.TEXT: [".txt"],
    FileType.DOCX: [".docx"],
    FileType.XLS: [".xls"],
    FileType.ODS: [".ods"],
    FileType.ZIP: [".zip"],
}
# What a browser shows by itself; the rest is only kept.
SHOWN = frozenset({FileType.PDF, FileType.PNG, FileType.JPEG})
SCANS = frozenset({FileType.PDF, FileType.PNG, FileType.JPEG})
TABLES = frozenset({FileType.XLSX, FileType.CSV})
ATTACHMENTS = SCANS | TABLES | {FileType.DOCX}  # evidence that is only downloaded, never printed
IMPORTS = TABLES | {FileType.XLS, FileType.ODS, FileType.DOCX}
TEXTS = frozenset({FileType.TEXT})
MEGABYTE = 1024 * 1024
MAX_PIXELS = 80_000_000  # A3 at 600 dpi has 70 million; half as many where a pixel takes twice the memory
