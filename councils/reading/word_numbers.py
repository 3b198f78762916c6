"""Word's automatic numbers and bullets (段落番号), which are not part of a paragraph's text."""

import re
from typing import Any

from docx.oxml.ns import nsmap, qn

_FULL = str.maketrans("0123456789", "０１２３４５６７８９")
_KANA = "アイウエオカキクケコサシスセソタチツテトナニヌネノ"
_SERIES = {
    "decimalEnclosedCircle": "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
    "upperRoman": "ⅠⅡⅢⅣⅤⅥⅦⅧⅨⅩⅪⅫ",
    "aiueo": _KANA,
    "aiueoFullWidth": _KANA,
    "lowerLetter": "abcdefghijklmnopqrstuvwxyz",
    "upperLetter": "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
}


class ListNumbers:
    """Counts the paragraphs of each list, in the order of the document."""

    def __init__(self, numbering: Any, styles: Any) -> None:
        self.counts: dict[str, dict[int, int]] = {}
        self.styles = {style.get(qn("w:styleId")): style for style in styles.iter(qn("w:style"))}
        self.levels: dict[str, dict[int, Any]] = {}
        if numbering is not None:
            abstract = {one.get(qn("w:abstractNumId")): one for one in numbering.iter(qn("w:abstractNum"))}
            for one in numbering.iter(qn("w:num")):
                levels = [*abstract.get(_value(one, "w:abstractNumId"), one).iter(qn("w:lvl")), *one.iter(qn("w:lvl"))]
                self.levels[one.get(qn("w:numId"))] = {int(level.get(qn("w:ilvl"))): level for level in levels}

    def next_of(self, paragraph: Any) -> str:
        """What Word prints before the paragraph; empty for one of no list."""
        style = self.styles.get(_value(paragraph, "w:pPr/w:pStyle"), paragraph)
        key = _value(paragraph, "w:pPr/w:numPr/w:numId") or _value(style, "w:pPr/w:numPr/w:numId")
        depth = int(_value(paragraph, "w:pPr/w:numPr/w:ilvl") or _value(style, "w:pPr/w:numPr/w:ilvl") or 0)
        levels = self.levels.get(key, {})
        if depth not in levels:
            return ""
        counts = self.counts[key] = {at: count for at, count in self.counts.get(key, {}).items() if at <= depth}
        counts[depth] = counts[depth] + 1 if depth in counts else int(_value(levels[depth], "w:start") or 1)

        def number(found: re.Match[str]) -> str:
            at = int(found[1]) - 1
            return _spelled(counts.get(at, 1), _value(levels.get(at, levels[depth]), "w:numFmt"))

        # The bullets of symbol fonts are private-use characters.
        return re.sub("[\ue000-\uf8ff]", "・", re.sub(r"%(\d)", number, _value(levels[depth], "w:lvlText")))


def _value(element: Any, path: str) -> str:
    found = element.find(path, nsmap)
    return "" if found is None else str(found.get(qn("w:val"), ""))


def _spelled(count: int, style: str) -> str:
    series = _SERIES.get(style, "")
    if 0 < count <= len(series):
        return series[count - 1]
    return str(count).translate(_FULL) if style.startswith("decimalFullWidth") else str(count)
