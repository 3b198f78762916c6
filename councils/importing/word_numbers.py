"""Word's automatic numbers and bullets (段落番号), which are not part of a paragraph's text."""

import re
from typing import Any, NamedTuple

from common.tables.word import W, properties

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
_DEPTHS = 9  # of a list, as Word has it


class _Level(NamedTuple):
    start: int
    style: str
    text: str


class ListNumbers:
    """Counts the paragraphs of each list, in the order of the document. Either part may be None.

    Both are gone through once: a paragraph's number costs the same, however large they are.
    """

    def __init__(self, numbering: Any, styles: Any) -> None:
        self.counts: dict[str, dict[int, int]] = {}
        self.styles = {one.get(f"{W}styleId"): _list_of(one) for one in _children(styles, "style")}
        abstract = {one.get(f"{W}abstractNumId"): _levels([one]) for one in _children(numbering, "abstractNum")}
        self.levels = {
            one.get(f"{W}numId"): abstract.get(_value(one, "abstractNumId"), {})
            | _levels(_children(one, "lvlOverride"))
            for one in _children(numbering, "num")
        }

    def next_of(self, paragraph: Any) -> str:
        """What Word prints before the paragraph; empty for one of no list."""
        found = self.styles.get(properties(paragraph, "pPr").get("pStyle"), {}) | _list_of(paragraph)
        key, depth = found.get("numId", ""), int(found.get("ilvl") or 0)
        levels = self.levels.get(key, {})
        if depth not in levels:
            return ""
        counts = self.counts[key] = {at: count for at, count in self.counts.get(key, {}).items() if at <= depth}
        counts[depth] = counts[depth] + 1 if depth in counts else levels[depth].start

        def number(found: re.Match[str]) -> str:
            at = int(found[1]) - 1
            return _spelled(counts.get(at, 1), levels.get(at, levels[depth]).style)

        # The bullets of symbol fonts are private-use characters.
        return re.sub("[\ue000-\uf8ff]", "・", re.sub(r"%(\d)", number, levels[depth].text, count=_DEPTHS))


def _children(parent: Any, tag: str) -> list[Any]:
    return [] if parent is None else [child for child in parent if child.tag == W + tag]


def _value(parent: Any, tag: str) -> str:
    return next((str(child.get(f"{W}val", "")) for child in _children(parent, tag)), "")


def _list_of(element: Any) -> dict[str, str]:
    """numId and ilvl of a paragraph or a style, where it has them."""
    found = next((properties(one, "numPr") for one in _children(element, "pPr")), {})
    return {name: found[name] for name in ("numId", "ilvl") if found.get(name)}


def _levels(parents: list[Any]) -> dict[int, _Level]:
    levels = {int(one.get(f"{W}ilvl")): one for parent in parents for one in _children(parent, "lvl")}
    return {
        depth: _Level(int(_value(one, "start") or 1), _value(one, "numFmt"), _value(one, "lvlText"))
        for depth, one in levels.items()
        if 0 <= depth < _DEPTHS
    }


def _spelled(count: int, style: str) -> str:
    series = _SERIES.get(style, "")
    if 0 < count <= len(series):
        return series[count - 1]
    return str(count).translate(_FULL) if style.startswith("decimalFullWidth") else str(count)
