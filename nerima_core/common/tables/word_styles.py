"""Resolves the styles of a Word document's paragraphs and runs, and their automatic numbering (段落番号)."""

import re
from collections.abc import Iterator
from functools import cached_property
from typing import Any, NamedTuple

from nerima_core.common.tables import archives, symbols

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
BULLET = "・"
_VALUE, _ASCII, _LATIN = (W + name for name in ("val", "ascii", "hAnsi"))  # the last two name a font
_CONTENT = {W + name for name in ("t", "r", "p", "tc")}
_OFF = ("0", "false", "off")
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
_DEPTHS = 9  # the number of list levels in Word
_DEEPEST_STYLE = 12  # limit on a chain of basedOn styles, which may be circular


def properties(element: Any, tag: str) -> dict[str, str]:
    """Return {name: value} for the properties in the element's child `tag`, such as rPr or tcPr.

    A property without a value maps to "".
    """
    for child in element:
        if (name := child.tag) == W + tag:
            return {one.tag[len(W) :]: one.get(_VALUE) or one.get(_ASCII) or one.get(_LATIN, "") for one in child}
        if name in _CONTENT:  # properties always come before the content
            break
    return {}


def is_on(found: dict[str, str], name: str) -> bool:
    """Return whether the Word toggle property `name` is switched on in `found`, a result of `properties`."""
    return found.get(name, "0") not in _OFF


class _Level(NamedTuple):
    start: int
    style: str
    text: str


class Styles:
    """The styles and list definitions of one Word document. Each XML part is read once, and only when needed."""

    def __init__(self, package: archives.Package, parts: dict[str, str]) -> None:
        self._package, self._parts = package, parts
        self._counts: dict[str, dict[int, int]] = {}
        self._resolved: dict[str, dict[str, str]] = {}

    def _elements(self, kind: str, *tags: str) -> Iterator[Any]:
        part = self._parts.get(kind, f"word/{kind}.xml")
        return self._package.elements(part, *(W + tag for tag in tags)) if part in self._package.names else iter(())

    @cached_property
    def _styles(self) -> dict[str, dict[str, str]]:
        return {
            one.get(f"{W}styleId"): properties(one, "rPr") | _list_properties(one) | {"basedOn": _value(one, "basedOn")}
            for one in self._elements("styles", "style")
        }

    @cached_property
    def _lists(self) -> dict[str, dict[int, _Level]]:
        abstract, own = {}, {}
        for one in self._elements("numbering", "abstractNum", "num"):
            if one.tag == f"{W}num":
                own[one.get(f"{W}numId")] = _value(one, "abstractNumId"), _levels(one)
            else:
                abstract[one.get(f"{W}abstractNumId")] = _levels(one)
        return {key: abstract.get(base, {}) | levels for key, (base, levels) in own.items()}

    def of(self, name: str | None) -> dict[str, str]:
        """Return the run and list properties in `_INHERITED` that the Word style `name` sets or inherits."""
        if not name:
            return {}
        if name not in self._resolved:
            found = self._styles.get(name, {})
            for _ in range(_DEEPEST_STYLE):
                base = self._styles.get(found.get("basedOn", ""), {})
                found = base | found | {"basedOn": base.get("basedOn", "")}
            self._resolved[name] = {key: found[key] for key in _INHERITED if key in found}
        return self._resolved[name]

    def next_number(self, paragraph: Any, style: dict[str, str]) -> str:
        """Advance the list counter and return the paragraph's automatic number or bullet; "" if it is not in a list.

        Call this for the paragraphs in document order.
        """
        found = style | _list_properties(paragraph)
        key, depth = found.get("numId", ""), int(found.get("ilvl") or 0)
        levels = self._lists.get(key, {}) if key else {}
        if depth not in levels:
            return ""
        counts = self._counts[key] = {at: count for at, count in self._counts.get(key, {}).items() if at <= depth}
        counts[depth] = counts[depth] + 1 if depth in counts else levels[depth].start

        def number(found: re.Match[str]) -> str:
            at = int(found[1]) - 1
            return _format_counter(counts.get(at, 1), levels.get(at, levels[depth]).style)

        return re.sub(r"%(\d)", number, levels[depth].text, count=_DEPTHS)


_INHERITED = ("vanish", "strike", "dstrike", "rFonts", "vertAlign", "numId", "ilvl")


def _value(parent: Any, tag: str) -> str:
    return next((str(child.get(f"{W}val", "")) for child in parent.iterchildren(W + tag)), "")


def _list_properties(element: Any) -> dict[str, str]:
    """Return the list id (numId) and list level (ilvl) of a Word paragraph or style, as far as they are set."""
    found = next((properties(one, "numPr") for one in element.iterchildren(f"{W}pPr")), {})
    return {name: found[name] for name in ("numId", "ilvl") if found.get(name)}


def _levels(parent: Any) -> dict[int, _Level]:
    levels = {int(one.get(f"{W}ilvl")): one for one in parent.iter(f"{W}lvl")}
    return {
        depth: _Level(int(_value(one, "start") or 1), _value(one, "numFmt"), _number_template(one))
        for depth, one in levels.items()
        if 0 <= depth < _DEPTHS
    }


def _number_template(level: Any) -> str:
    """Return the number template of a Word list level, such as "%1.".

    A bullet in a symbol font becomes a checkbox, a tick or a plain bullet.
    """
    text = _value(level, "lvlText")
    if _value(level, "numFmt") == "bullet":
        sign = symbols.to_unicode(text, properties(level, "rPr").get("rFonts", ""))
        text = sign if sign == text or sign in "□☑✓" else BULLET
    return re.sub("[\ue000-\uf8ff]", BULLET, text)


def _format_counter(count: int, style: str) -> str:
    series = _SERIES.get(style, "")
    if 0 < count <= len(series):
        return series[count - 1]
    return str(count).translate(_FULL) if style.startswith("decimalFullWidth") else str(count)
