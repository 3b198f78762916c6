"""The lines of a Word document in reading order: paragraphs, tables, text boxes and automatic numbers.

A label's cell and the cell beside it become one line with a tab between them, as when a table is copied as text.
"""

import re
import zipfile
import zlib
from collections.abc import Iterator
from io import BytesIO
from typing import Any

from docx import Document
from docx.opc.exceptions import OpcError
from docx.oxml import parse_xml
from docx.oxml.ns import qn

from councils.reading.headings import heading_of
from councils.reading.shapes import Doubt, UnreadableFileError
from councils.reading.speakers import is_role
from councils.reading.word_numbers import ListNumbers

MOST_XML = 30 * 1024 * 1024  # bytes of all parts, unpacked
_LONGEST_LABEL = 30
_CHARACTERS = {qn("w:tab"): "\t", qn("w:br"): "\n", qn("w:cr"): "\n", qn("w:noBreakHyphen"): "-", qn("w:sym"): "〓"}
_FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"  # a second copy, for old readers
_TEXTS = {qn("w:t"), qn("m:t")}
_PICTURES = {qn("a:blip"), qn("c:chart"), qn("w:object"), qn("w:altChunk"), "{urn:schemas-microsoft-com:vml}imagedata"}
_SKIPPED = {_FALLBACK, qn("w:pPr"), qn("w:rPr"), qn("w:moveFrom")}
_ASIDE = {
    "header": "ヘッダー",
    "footer": "フッター",
    "footnotes": "脚注",
    "endnotes": "文末脚注",
    "comments": "コメント",
}
_BROKEN = "Word文書（.docx）として開けません。Wordで開いて、Word文書（.docx）として保存し直してください。"


def read_word(content: bytes) -> tuple[list[str], list[Doubt]]:
    """The lines, and a doubt for each text or picture that is not among them. Raises UnreadableFileError."""
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            if sum(part.file_size for part in archive.infolist()) > MOST_XML:
                raise UnreadableFileError(
                    "Word文書の中身が大きすぎます（展開して30MBまで）。画像などを除いてください。"
                )
            aside = list(_aside(archive))
            names = archive.namelist()
            numbering = parse_xml(archive.read("word/numbering.xml")) if "word/numbering.xml" in names else None
        document = Document(BytesIO(content))
        reader = _Reader(ListNumbers(numbering, document.styles.element))
        lines = reader.lines_of(document.element.body)
    except (zipfile.BadZipFile, zlib.error, OpcError, KeyError, ValueError, SyntaxError, RuntimeError) as error:
        raise UnreadableFileError(_BROKEN) from error
    doubts = [Doubt(_line_of(near, lines), words, question) for near, words, question in reader.notes]
    return lines, [*aside, *doubts]


def _aside(archive: zipfile.ZipFile) -> Iterator[Doubt]:
    for name in archive.namelist():
        if (found := re.fullmatch(r"word/([a-z]+)\d*\.xml", name)) and found[1] in _ASIDE:
            words = "".join(text.text or "" for text in parse_xml(archive.read(name)).iter(qn("w:t"))).strip()
            if re.search(r"[^\d\s\-－―/]", words):  # more than a page number
                yield Doubt(1, words, f"{_ASIDE[found[1]]}の文字です。取り込みません。")


def _line_of(text: str, lines: list[str]) -> int:
    return next((number for number, line in enumerate(lines, 1) if text and text in line), 1)


class _Reader:
    def __init__(self, numbers: ListNumbers) -> None:
        self.numbers = numbers
        self.notes: list[tuple[str, str, str]] = []  # a line near it, the words, the question
        self.last = ""

    def lines_of(self, parent: Any) -> list[str]:
        lines: list[str] = []
        for child in parent:
            if child.tag == qn("w:p"):
                lines += self._paragraph(child)
            elif child.tag == qn("w:tr"):
                lines += self._row([self.lines_of(cell) for cell in _cells(child)])
            elif child.tag in _PICTURES:
                self.notes.append((self.last, "（埋め込まれた文書）", "取り込みません。"))
            else:  # a table, a content control
                lines += self.lines_of(child)
        return lines

    def _paragraph(self, paragraph: Any) -> list[str]:
        boxes: list[Any] = []
        omitted: dict[str, str] = {}
        text = "".join(self._texts(paragraph, boxes, omitted))
        number = self.numbers.next_of(paragraph)
        lines = (f"{number} {text}" if number and text.strip() else text or number).split("\n")
        self.last = lines[0].strip() or self.last
        self.notes += [(self.last, words, question) for question, words in omitted.items()]
        return lines + [line for box in boxes for line in self.lines_of(box)]

    def _texts(self, parent: Any, boxes: list[Any], omitted: dict[str, str]) -> Iterator[str]:
        for child in parent:
            if child.tag in _SKIPPED:
                continue
            if question := _why_omitted(child):
                if words := "".join(one.text or "" for one in child.iter(qn("w:t"), qn("w:delText"))):
                    omitted[question] = omitted.get(question, "") + words
            elif child.tag == qn("w:txbxContent"):
                boxes.append(child)
            elif child.tag in _PICTURES:
                omitted["画像や図は取り込みません。"] = "（図）"
            elif child.tag in _TEXTS:
                yield child.text or ""
            elif child.tag in _CHARACTERS:
                if child.tag == qn("w:sym"):
                    omitted["記号用フォントの文字を〓に置き換えました。"] = "〓"
                yield _CHARACTERS[child.tag]
            else:
                yield from self._texts(child, boxes, omitted)

    def _row(self, cells: list[list[str]]) -> list[str]:
        filled = [lines for cell in cells if (lines := [line.strip() for line in cell if line.strip()])]
        if len(filled) < 2:
            return filled[0] if filled else []
        *before, labels, texts = filled
        lines = [line for cell in before for line in cell]
        if len(labels) > 1 and all(map(is_role, labels)):
            return lines + self._several_speakers(labels, texts)
        label = "".join(labels)
        if len(label) > _LONGEST_LABEL:
            return lines + labels + texts
        if "\t" in texts[0] and heading_of(label):  # a table within the cell has labels of its own
            return [*lines, label, *texts]
        return [*lines, f"{label}\t{texts[0]}", *texts[1:]]

    def _several_speakers(self, labels: list[str], texts: list[str]) -> list[str]:
        """Only the height on the page says who said what, and a file does not record it."""
        words = "、".join(labels)
        if len(labels) == len(texts):
            self.notes.append((texts[0], words, "一つの欄に複数の発言者があります。段落の順に対応させました。"))
            return [f"{label}\t{text}" for label, text in zip(labels, texts, strict=True)]
        question = "一つの欄に複数の発言者があり、誰の発言か分かりません。まとめて一つの発言としました。"
        self.notes.append((texts[0], words, question))
        return [f"{'・'.join(dict.fromkeys(labels))}\t{texts[0]}", *texts[1:]]


def _cells(parent: Any) -> Iterator[Any]:
    """Each cell once, however it is merged; python-docx would repeat its text."""
    for child in parent:
        yield from [child] if child.tag == qn("w:tc") else _cells(child)


def _why_omitted(element: Any) -> str:
    """What the author struck out or hid must not come back in published minutes."""
    if element.tag == qn("w:del"):
        return "変更履歴で削除された文字です。取り込みません。"
    if element.tag == qn("w:rt"):
        return "ふりがなは取り込みません。"
    if element.tag == qn("w:r"):
        for name, kind in (("vanish", "隠し文字"), ("strike", "取り消し線の文字"), ("dstrike", "取り消し線の文字")):
            switch = element.find(f"{qn('w:rPr')}/{qn(f'w:{name}')}")
            if switch is not None and switch.get(qn("w:val")) not in ("0", "false", "off"):
                return f"{kind}です。取り込みません。"
    return ""
