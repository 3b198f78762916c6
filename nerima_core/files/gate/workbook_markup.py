"""Checks a workbook's XML for elements that are not known to be harmless, and for words that no cell shows."""

import re
from collections import defaultdict
from collections.abc import Iterator
from urllib.parse import unquote
from xml.etree.ElementTree import Element

from nerima_core.files.gate import workbook_vocabulary as vocabulary
from nerima_core.files.gate.workbook_colours import local_name
from nerima_core.files.gate.workbook_findings import WorkbookFindings
from nerima_core.files.gate.workbook_formats import literal_text

_WORD = re.compile(r"[^\W\d_]+|\d{4,}")
_ASCII = re.compile(r"[\x00-\x7f]+")
_QUOTED = re.compile(r'"([^"]*)"')
_FORMAT_ARGUMENT = re.compile(r"\b(?:g*e+|y+|m+|d+|h+|s+|a+|0+)\b", re.ASCII | re.IGNORECASE)  # as in TEXT()
_HEADER_CODE = re.compile(r'&("[^"]*"|K.{6}|\d+|.)')
_CELL_TEXT = {("c", "v"), ("si", "t"), ("is", "t"), ("r", "t"), ("rPh", "t")}


class Markup:
    """Checks a workbook's XML for unknown elements, and collects the words stored outside its cells.

    The caller adds the cells' texts to `shown`, and finally calls `check_words`.
    """

    def __init__(self, findings: WorkbookFindings) -> None:
        self.shown: set[str] = set()
        self._findings = findings
        self._stored: dict[tuple[str, str], set[str]] = defaultdict(set)

    def check(self, element: Element, kind: str, place: str, subject: str = "") -> None:
        """Report unknown XML elements in `element` and below it, and collect the texts of the known ones.

        Cell texts and the texts that programs fill in themselves are not collected. `kind` is the type of the workbook
        part, and `subject` is what users call the enclosing element.
        """
        name = local_name(element)
        subject = subject or vocabulary.ELEMENT_NAMES.get(name, "")
        if name not in vocabulary.ELEMENTS[kind]:
            self._findings.add_unjudged(subject or "検査に対応していない設定", place)
            return
        if name == "tableStyleInfo" and not vocabulary.PLAIN_TABLE_STYLE.fullmatch(element.get("name", "")):
            self._findings.add_unjudged("濃色または独自のテーブルスタイル", place)
        if name not in vocabulary.PROGRAMS_OWN:
            self._stored[place, subject or "設定"].update(_texts(element, name))
        for child in element:
            if len(child) or (name, local_name(child)) not in _CELL_TEXT:
                self.check(child, kind, place, subject)

    def check_words(self) -> None:
        """Add findings for the words that the workbook's XML stores but no cell shows, except `COMMON_WORDS`."""
        shown = "\n".join(self.shown.union(map(unquote, self.shown))).lower()  # a cell may show a link's address
        known = vocabulary.COMMON_WORDS.union(_WORD.findall(shown))
        for (place, subject), texts in self._stored.items():
            words = set(_WORD.findall("\n".join(texts).lower())) - known
            if any(word not in shown for word in words):
                self._findings.add_unjudged(f"{subject}に、セルに表示されていない文字", place)


def _texts(element: Element, name: str) -> Iterator[str]:
    """Yield the element's texts and attribute values that a person may have written. Other ASCII is program syntax."""
    for key, value in element.items():
        if key == "formatCode":
            yield literal_text(value)
        elif key == "Target" and element.get("TargetMode") == "External":
            address = unquote(value)
            yield _ASCII.sub(" ", address) if address.startswith(("http://", "https://")) else address
        elif key in vocabulary.TYPED:
            yield value
        elif not value.isascii():
            yield _ASCII.sub(" ", value)
    if element.tail:
        yield element.tail
    if not element.text:
        return
    if name.endswith(("Header", "Footer")):
        yield _HEADER_CODE.sub(" ", element.text)
    elif name in vocabulary.TYPED:
        yield element.text
    else:
        yield _ASCII.sub(" ", element.text)
        yield from (_FORMAT_ARGUMENT.sub(" ", text) for text in _QUOTED.findall(element.text))
