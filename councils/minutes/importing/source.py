"""Reads a minutes file, either text or a Word document, into numbered lines."""

import re
from typing import NamedTuple

from councils.minutes.importing.datatypes import ImportIssue, Lines, UnreadableFileError, width
from nerima_core.common.limits import MAX_TEXT
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.common.text import strip_invisible, without_radicals

MOST_LINES = 20_000
_WITH_BLANKS = 5  # The limit including blank lines, as a multiple of MOST_LINES.
_SAVE_AGAIN = "Word文書（.docx）またはUTF-8のテキスト（.txt）として保存し直してください。"
_REFUSED = {
    b"\xd0\xcf\x11\xe0": "古い形式のWord文書（.doc）や一太郎の文書、パスワード付きの文書は読めません。",
    b"%PDF-": "PDFは読めません。PDFの文字をコピーして貼り付けるか、元の文書を開いて、",
    b"{\\rtf": "リッチテキスト（.rtf）は読めません。",
}
_CONTROL = re.compile("[\x00-\x08\x0e-\x1f\x7f-\x84\x86-\x9f]")


class MinutesSource(NamedTuple):
    """The numbered lines read from a minutes file.

    `doubts` are issues found while reading, such as content outside the lines. `indents` maps a line number to the
    width of its leading whitespace.
    """

    lines: Lines
    doubts: list[ImportIssue]
    encoding: str
    indents: dict[int, float]


def read_source(content: bytes) -> MinutesSource:
    """Read a Word or text file into numbered lines. Raises UnreadableFileError."""
    if content.startswith(b"PK\x03\x04"):
        from councils.minutes.importing.word import read_word

        texts, doubts = read_word(content)
        return source_of(texts, doubts, "docx")
    for start, refusal in _REFUSED.items():
        if content.startswith(start):
            raise UnreadableFileError(refusal + _SAVE_AGAIN)
    try:
        decoded = decode(content)
    except TableError as error:
        # Keep only the cause from the error message; the advice after it is for spreadsheets.
        cause = re.sub(r"Excelで.*", "", str(error)).replace("表のファイル", "テキスト")
        raise UnreadableFileError(cause + _SAVE_AGAIN) from error
    return source_of(split_lines(decoded.text), [], decoded.encoding)


def split_lines(text: str) -> list[str]:
    """Split the text into lines as an editor would: a page break does not start a new line."""
    return re.split("[\n\x85]", strip_invisible(text.replace("\f", " ")))


def source_of(texts: list[str], doubts: list[ImportIssue], encoding: str = "") -> MinutesSource:
    """Build a MinutesSource from raw lines: number them from 1, clean them and drop the blank ones.

    Raises UnreadableFileError if there are too many lines, or one is too long.
    """
    lines = []
    indents = {}
    for number, text in enumerate(texts, 1):
        line, controls = _CONTROL.subn("", strip_invisible(text).replace("\x1a", ""))
        if len(line) > MAX_TEXT:
            raise UnreadableFileError(f"{number}行目が{MAX_TEXT:,}文字を超えています。段落を分けてください。")
        if controls:
            doubts.append(ImportIssue(number, line.strip(), "制御文字を取り除きました。"))
        if (usual := without_radicals(line)) != line:
            doubts.append(ImportIssue(number, line.strip(), "部首の文字を、同じ形の漢字にしました。"))
            line = usual
        if line.strip():
            lines.append((number, line.strip()))
            indents[number] = width(line.removesuffix(line.lstrip()).expandtabs())
        if len(lines) > MOST_LINES or number > MOST_LINES * _WITH_BLANKS:
            raise UnreadableFileError(f"{MOST_LINES:,}行を超えています。1回の会議ごとにファイルを分けてください。")
    return MinutesSource(lines, doubts, encoding, indents)
