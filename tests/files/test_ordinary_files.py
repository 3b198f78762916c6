"""The files that an office has at hand are taken, or refused under their right name with a way out."""

import zipfile
from io import BytesIO
from pathlib import Path

import pytest

from nerima_core.common.tables.archives import OLE
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import read_book
from nerima_core.files import purposes
from nerima_core.files.errors import FileRefused
from nerima_core.files.examining import examine
from nerima_core.files.kinds import FileType
from tests.files.conftest import SAMPLES, archive, picture

WORD = (Path(__file__).parent / "given" / "procedure.docx").read_bytes()


def open_document(kind):
    out = BytesIO()
    with zipfile.ZipFile(out, "w") as parts:
        parts.writestr("mimetype", f"application/vnd.oasis.opendocument.{kind}")
    return out.getvalue()


def compound(stream):
    return OLE + bytes(504) + stream.encode("utf-16-le").ljust(128, b"\0")


OTHERS = {
    "pptx": (archive("[Content_Types].xml", "ppt/presentation.xml"), "PowerPoint"),
    "xlsm": (archive("[Content_Types].xml", "xl/workbook.xml", "xl/vbaProject.bin"), "マクロ付きのExcel"),
    "zip": (archive("手順.pdf"), "ZIP"),
    "odt": (open_document("text"), "Writer"),
    "odp": (open_document("presentation"), "Impress"),
    "ods": (SAMPLES[FileType.ODS], "Calc"),
    "doc": (compound("WordDocument") + "Workbook".encode("utf-16-le"), "Word 97"),
    "xls": (SAMPLES[FileType.XLS], "Excel 97"),
    "msg": (compound("__substg1.0_0037001F"), "メール"),
    "eml": (b"From: a@example.org\r\nTo: b@example.org\r\nSubject: x\r\n\r\nbody", "メール"),
    "rtf": (b"{\\rtf1 text}", "リッチテキスト"),
    "html": (b"<!DOCTYPE html><p>text", "Webページ"),
    "md": (b"# text", "テキスト"),
    "tif": (picture("TIFF"), "TIFF"),
    "heic": (b"\0\0\0\x18ftypheic", "HEIC"),
}


def refusal(name, content, purpose="audit-proof"):
    with pytest.raises(FileRefused) as raised:
        examine(name, content, purposes.get(purpose))
    return str(raised.value)


def test_a_word_file_is_evidence_and_is_called_word_where_it_is_refused():
    assert examine("手順.docx", WORD, purposes.get("audit-proof")).type is FileType.DOCX
    assert "内容がWord文書" in refusal("手順.xlsx", WORD)
    message = refusal("手順.docx", WORD, "training-material")
    assert "は、Word文書（.docx）で、" in message
    assert "PDFとして保存" in message


@pytest.mark.parametrize("suffix", OTHERS)
def test_another_format_is_named_with_a_way_out(suffix):
    content, label = OTHERS[suffix]
    cause, advice, *_ = refusal(f"資料.{suffix}", content).split("。")
    assert label in cause
    assert "PDF" in advice or "展開" in advice


@pytest.mark.parametrize("suffix", ["pptx", "odt", "doc", "zip"])
def test_renaming_does_not_make_it_a_workbook(suffix):
    content, label = OTHERS[suffix]
    assert label in refusal("資料.xlsx", content)
    with pytest.raises(TableError, match=label):
        read_book("資料.csv", content)
