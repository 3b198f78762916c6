"""The lines of a Word document in reading order: paragraphs, tables, text boxes and automatic numbers.

A label's cell and the cell beside it become one line with a tab between them, as when a table is copied as text.
"""

import re
from collections.abc import Iterator
from typing import Any

from docx.oxml.ns import qn

from common.tables import archives
from common.tables.budget import Budget
from common.tables.shapes import TableError
from common.tables.word import W, is_on, properties
from councils.importing.headings import heading_of
from councils.importing.shapes import Doubt, UnreadableFileError
from councils.importing.speakers import is_role
from councils.importing.word_numbers import ListNumbers

MOST_XML = 30 * 1024 * 1024  # bytes of the parts that are read, unpacked
MOST_NODES, MOST_PARAGRAPHS, MOST_CHARACTERS = 1_000_000, 60_000, 2_000_000
_LONGEST_LABEL = 30
_CHARACTERS = {qn("w:tab"): "\t", qn("w:br"): "\n", qn("w:cr"): "\n", qn("w:noBreakHyphen"): "-", qn("w:sym"): "〓"}
_FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"  # a second copy, for old readers
_TEXTS = {qn("w:t"), qn("m:t")}
_PICTURES = {qn("a:blip"), qn("c:chart"), qn("w:object"), qn("w:altChunk"), "{urn:schemas-microsoft-com:vml}imagedata"}
_BLOCKS = {qn("w:p"), qn("w:tr"), *_PICTURES}
_SKIPPED = {_FALLBACK, qn("w:pPr"), qn("w:rPr"), qn("w:moveFrom")}
_ASIDE = {
    "header": "ヘッダー",
    "footer": "フッター",
    "footnotes": "脚注",
    "endnotes": "文末脚注",
    "comments": "コメント",
}
_BROKEN = "Word文書（.docx）として開けません。Wordで開いて、Word文書（.docx）として保存し直してください。"
_TOO_LARGE = "Word文書の中身が大きすぎます。1回の会議の本文だけを新しい文書に貼り付けて、保存し直してください。"


def read_word(content: bytes) -> tuple[list[str], list[Doubt]]:
    """The lines, and a doubt for each text or picture that is not among them. Raises UnreadableFileError."""
    budget = Budget(unpacked=MOST_XML, nodes=MOST_NODES, elements=MOST_PARAGRAPHS, characters=MOST_CHARACTERS)
    try:
        with archives.opened(content, "_rels/.rels", _BROKEN, budget) as package:
            main = dict(package.related("").values())["officeDocument"]
            parts = dict(package.related(main).values())
            aside = list(_aside(package, budget))
            numbering, styles = (
                package.tree(part) if (part := parts.get(kind, f"word/{kind}.xml")) in package.names else None
                for kind in ("numbering", "styles")
            )
            reader = _Reader(ListNumbers(numbering, styles), budget)
            (body,) = package.tree(main).iterchildren(qn("w:body"))
            lines = reader.lines_of(body)
    except TableError as error:
        raise UnreadableFileError(_BROKEN if str(error) == _BROKEN else _TOO_LARGE) from error
    except (KeyError, ValueError, TypeError, SyntaxError) as error:
        raise UnreadableFileError(_BROKEN) from error
    return lines, [*aside, *_placed(reader.notes, lines)]


def _aside(package: archives.Package, budget: Budget) -> Iterator[Doubt]:
    for name in package.names:
        if (found := re.fullmatch(r"word/([a-z]+)\d*\.xml", name)) and found[1] in _ASIDE:
            words = "".join(text.text or "" for text in package.tree(name).iter(qn("w:t"))).strip()
            budget.spend("characters", len(words))
            if re.search(r"[^\d\s\-－―/]", words):  # more than a page number
                yield Doubt(1, words, f"{_ASIDE[found[1]]}の文字です。取り込みません。")


def _placed(notes: list[tuple[str, str, str]], lines: list[str]) -> Iterator[Doubt]:
    """Each at the first line that holds its text, alone or beside a label; else where the one before is."""
    first: dict[str, int] = {}
    for number, line in enumerate(lines, 1):
        for text in (line, *line.partition("\t")):
            first.setdefault(text.strip(), number)
    number = 1
    for near, words, question in notes:
        number = first.get(near, number) if near else number
        yield Doubt(number, words, question)


class _Reader:
    def __init__(self, numbers: ListNumbers, budget: Budget) -> None:
        self.numbers, self.budget = numbers, budget
        self.notes: list[tuple[str, str, str]] = []  # a line near it, the words, the question
        self.last = ""

    def lines_of(self, parent: Any) -> list[str]:
        lines: list[str] = []
        for child in parent:
            self.budget.spend("elements", child.tag in _BLOCKS)
            if child.tag == f"{W}p":
                lines += self._paragraph(child)
            elif child.tag == f"{W}tr":
                lines += self._row([self.lines_of(cell) for cell in _cells(child)])
            elif child.tag in _PICTURES:
                self.notes.append((self.last, "（埋め込まれた文書）", "取り込みません。"))
            else:  # a table, a content control
                lines += self.lines_of(child)
        return lines

    def _paragraph(self, paragraph: Any) -> list[str]:
        boxes: list[Any] = []
        omitted: dict[str, list[str]] = {}
        text = "".join(self._texts(paragraph, boxes, omitted))
        number = self.numbers.next_of(paragraph)
        self.budget.spend("characters", len(number) + len(text) + sum(len("".join(one)) for one in omitted.values()))
        self.budget.spend("elements", (number + text).count("\n"))
        lines = (f"{number} {text}" if number and text.strip() else text or number).split("\n")
        self.last = lines[0].strip() or self.last
        self.notes += [(self.last, "".join(words), question) for question, words in omitted.items()]
        return lines + [line for box in boxes for line in self.lines_of(box)]

    def _texts(self, parent: Any, boxes: list[Any], omitted: dict[str, list[str]]) -> Iterator[str]:
        for child in parent:
            if child.tag in _SKIPPED:
                continue
            if question := _why_omitted(child):
                if words := "".join(one.text or "" for one in child.iter(f"{W}t", f"{W}delText")):
                    omitted.setdefault(question, []).append(words)
            elif child.tag == f"{W}txbxContent":
                boxes.append(child)
            elif child.tag in _PICTURES:
                omitted["画像や図は取り込みません。"] = ["（図）"]
            elif child.tag in _TEXTS:
                yield child.text or ""
            elif child.tag in _CHARACTERS:
                if child.tag == qn("w:sym"):
                    omitted["記号用フォントの文字を〓に置き換えました。"] = ["〓"]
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
        yield from [child] if child.tag == f"{W}tc" else _cells(child)


def _why_omitted(element: Any) -> str:
    """What the author struck out or hid must not come back in published minutes."""
    if element.tag == f"{W}del":
        return "変更履歴で削除された文字です。取り込みません。"
    if element.tag == f"{W}rt":
        return "ふりがなは取り込みません。"
    if element.tag == f"{W}r" and (found := properties(element, "rPr")):
        for name, kind in (("vanish", "隠し文字"), ("strike", "取り消し線の文字"), ("dstrike", "取り消し線の文字")):
            if is_on(found, name):
                return f"{kind}です。取り込みません。"
    return ""
