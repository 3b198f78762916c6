"""Detects the character encoding (文字コード) of an uploaded file and decodes it, or explains why it cannot."""

import io
from dataclasses import dataclass
from typing import TYPE_CHECKING

from nerima_core.common.tables.datatypes import TableError

if TYPE_CHECKING:
    from bs4 import UnicodeDammit

LABELS = {
    "cp932": "CP932（Windowsの日本語、Shift_JIS）",
    "utf-8": "UTF-8（BOMなし）",
    "utf-8-sig": "UTF-8（BOM付き）",
    "utf-16": "UTF-16",
    "euc-jp": "EUC-JP",
    "html": "HTMLまたはXMLの表",
    "xlsx": "Excel（.xlsx）",
    "xls": "Excel 97-2003（.xls）",
    "ods": "LibreOffice Calc（.ods）",
    "docx": "Word（.docx）",
}
# Codec name → key of LABELS, for files without a byte order mark. `_MARKED` is for files with one.
_UNMARKED = {"utf-8": "utf-8", "cp932": "cp932", "euc_jp": "euc-jp"}
# EUC-JP variants assign different characters to the vendor codes (①, ㈱, 髙), so a file that uses one is rejected. Its
# bytes may also be valid CP932, so this codec is tried before CP932.
_EXTENDED_EUC = "euc_jis_2004"
_CODECS = ["utf-8", "euc_jp", _EXTENDED_EUC, "cp932"]
_MARKED = {"utf-8": "utf-8-sig", "utf-16le": "utf-16", "utf-16be": "utf-16"}
TEXT_ENCODINGS = frozenset({*_UNMARKED.values(), *_MARKED.values()})
_SAVE_AGAIN = "Excelで「CSV UTF-8（コンマ区切り）」または「Excelブック（.xlsx）」として保存し直してください。"
# The leading bytes of files that are not tables, with the name to use in the error message.
_SIGNATURES = {
    b"MZ": "プログラム（.exe）",
    b"%PDF-": "PDF",
    b"\x89PNG": "画像",
    b"\xff\xd8\xff": "画像",
    b"GIF8": "画像",
    b"\x7fELF": "プログラム",
    b"\x1f\x8b": "圧縮ファイル",
    b"7z\xbc\xaf": "圧縮ファイル",
    b"Rar!": "圧縮ファイル",
}


@dataclass(frozen=True)
class Decoded:
    """The text of a file. `encoding` is one of TEXT_ENCODINGS."""

    text: str
    encoding: str


def decode(content: bytes) -> Decoded:
    """Decode UTF-8, CP932, EUC-JP, or UTF-16 with a byte order mark.

    Raises TableError for anything else, for a text with a NUL character, and for EUC-JP with vendor characters (①).
    """
    _refuse_other_kinds(content)
    result = _convert(content)
    text = result.unicode_markup or ""
    mark = result.detector.sniffed_encoding
    codec = result.original_encoding or ""
    encoding = (_MARKED if mark else _UNMARKED).get(codec)
    if codec == _EXTENDED_EUC:
        raise TableError(
            "文字コードがEUC-JPで、読み取れない文字（①、㈱、髙などの機種依存文字）があります。"
            f"UTF-8で出力し直すか、{_SAVE_AGAIN}"
        )
    # UnicodeDammit reports an empty text as a failure.
    if encoding is None or (text and result.contains_replacement_characters):
        raise TableError(f"文字コードを判別できないか、読み取れない文字があります。{_SAVE_AGAIN}")
    _refuse_controls(text)
    return Decoded(text, encoding)


def decode_leniently(content: bytes) -> str:
    """Decode a workbook part in any encoding without raising an error, since a foreign Excel may have written it."""
    return _convert(content).unicode_markup or ""


def _convert(content: bytes) -> UnicodeDammit:
    from bs4 import UnicodeDammit

    return UnicodeDammit(content, user_encodings=_CODECS)


def _refuse_other_kinds(content: bytes) -> None:
    for signature, kind in _SIGNATURES.items():
        # a column heading could start with "MZ" or "Rar!"
        may_begin_heading = signature.isascii() and signature != b"%PDF-"
        if content.startswith(signature) and (b"\0" in content or not may_begin_heading):
            raise TableError(f"これは表のファイルではありません。中身は{kind}です。")


def _refuse_controls(text: str) -> None:
    if "\0" in text:
        line = io.StringIO(text.partition("\0")[0], newline=None).read().count("\n") + 1
        raise TableError(f"{line}行目にNUL文字（0x00）があります。表のファイルではないか、壊れています。{_SAVE_AGAIN}")
    if text.isascii() and "\x1b$" in text:
        raise TableError(f"文字コードがJIS（ISO-2022-JP）です。{_SAVE_AGAIN}")
