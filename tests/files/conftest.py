"""Files of every sort, made with the same libraries that real ones are made with, and a purpose for them."""

import zipfile
from io import BytesIO
from pathlib import Path

import pikepdf
import pytest
from PIL import Image

from nerima_core.files import purposes
from nerima_core.files.kinds import FileType
from nerima_core.files.purposes import Purpose

LIMIT = 200_000


def pdf(change=None, **options):
    """A PDF of one page; `change` may alter it before it is written."""
    with pikepdf.new() as made:
        made.add_blank_page()
        if change is not None:
            change(made)
        out = BytesIO()
        made.save(out, **options)
    return out.getvalue()


def picture(kind):
    """A small picture."""
    out = BytesIO()
    Image.new("RGB", (20, 10), "white").save(out, kind)
    return out.getvalue()


def archive(*names):
    """A zip with these parts."""
    out = BytesIO()
    with zipfile.ZipFile(out, "w") as parts:
        for name in names:
            parts.writestr(name, "<x/>")
    return out.getvalue()


BOOKS = Path(__file__).parents[1] / "exchange" / "files"
WORKBOOK = archive("[Content_Types].xml", "xl/workbook.xml")
SAMPLES = {
    FileType.PDF: pdf(),
    FileType.PNG: picture("PNG"),
    FileType.JPEG: picture("JPEG"),
    FileType.XLSX: WORKBOOK,
    FileType.DOCX: archive("[Content_Types].xml", "word/document.xml"),
    FileType.XLS: (BOOKS / "untidy.xls").read_bytes(),
    FileType.ODS: (BOOKS / "untidy.ods").read_bytes(),
    FileType.CSV: "番号,名称\n0119-01,収納\n".encode("cp932"),
    FileType.TEXT: "会議要録\n（委員） 伺います。\n".encode(),
}


@pytest.fixture
def purpose(monkeypatch):
    """Registers a purpose for one test; its readers are those in `readers`."""
    monkeypatch.setattr(purposes, "_PURPOSES", dict(purposes._PURPOSES))

    def register(*types, readers=(), keep_days=None, code="trial"):
        allowed = frozenset(types or FileType)
        made = Purpose(code, "試し", allowed, LIMIT, lambda user, stored: user in readers, keep_days)
        purposes.register(made)
        return made

    return register
