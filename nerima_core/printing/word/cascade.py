"""Parses an HTML fragment into a tree of nodes with the CSS values that Word can reproduce. Lengths are in points."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Any
from xml.etree.ElementTree import Element

import cssselect2
import tinycss2
import tinyhtml5

from nerima_core.printing.pdf import static_root

BODY_SIZE = 10.5
MM = 72 / 25.4
SIDES = ("top", "right", "bottom", "left")

_STYLESHEETS = ("css/sheet.css", "css/report.css")  # not page.css: it hides what the PDF prints in its margins
_DEFAULTS = """
article, section, header, footer, div, p, h1, h2, h3, ul, ol, li, dl, dt, dd, figure, figcaption, caption, table
  { display: block }
article { break-before: page }
p { margin: 1em 0 }
b, strong, h1, h2, h3 { font-weight: bold }
u, ins { text-decoration: underline }
rt, [hidden] { display: none }
"""
_INHERITED = ("font-family", "font-weight", "line-height", "text-align", "text-decoration", "white-space")
_INHERITED_LENGTHS = ("text-indent", "letter-spacing")
_POINTS = {"pt": 1, "px": 0.75, "mm": MM}
_LENGTH = re.compile(r"(-?[\d.]+)(em|pt|px|mm|%)")
_PAPER_MM = re.compile(r"calc\(([\d.]+) \* var\(--mm\)\)")
# XML cannot contain control characters, and Word's Japanese fonts show line-breaking hints as boxes.
_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\u200b\u2060\ud800-\udfff\ufffe\uffff]")


@dataclass
class Node:
    """An HTML element with its font size, computed CSS values and children (texts and elements, in order)."""

    tag: str = ""
    attributes: Mapping[str, str] = field(default_factory=dict)
    size: float = BODY_SIZE
    style: dict[str, str] = field(default_factory=dict)
    children: list[Node | str] = field(default_factory=list)

    def get(self, name: str) -> str:
        return self.style.get(name, "")

    def length(self, name: str, whole: float = 0) -> float:
        """Return the CSS property `name` as a length in points; 0 if it is `auto` or unset.

        Percentages refer to `whole`.
        """
        return points(self.get(name), self.size, whole)

    def border(self, side: str) -> float:
        return self.length(f"border-{side}")

    def elements(self, *tags: str) -> list[Node]:
        """Return the child elements that have one of `tags`, or all child elements if no tag is given."""
        return [one for one in self.children if isinstance(one, Node) and (not tags or one.tag in tags)]

    def walk(self) -> Iterator[Node]:
        yield self
        for child in self.elements():
            yield from child.walk()

    @property
    def text(self) -> str:
        return "".join(one if isinstance(one, str) else one.text for one in self.children)


def points(value: str, size: float, whole: float = 0) -> float:
    """Convert the first length in a CSS value to points; 0 if there is none. `size` is 1em and `whole` is 100%."""
    found = _LENGTH.search(value)
    return float(found[1]) * {**_POINTS, "em": size, "%": whole / 100}[found[2]] if found else 0


def strip_unwritable(text: str) -> str:
    return _UNWRITABLE.sub("", text)


def parse_styled(fragment: str) -> Node:
    """Parse an HTML fragment, apply the sheets' CSS, and return its body node."""
    body = tinyhtml5.parse(f"<!doctype html>{strip_unwritable(fragment)}", namespace_html_elements=False).find("body")
    for row in body.iterfind(".//tr[@class='long']"):
        _unfold(row)
    return _node(cssselect2.ElementWrapper.from_html_root(body), Node())


def _unfold(row: Element) -> None:
    """Replace, in place, the nested table of a long row with a plain label cell and text cell for Word.

    The PDF uses the nested table to repeat the label on each page.
    """
    parts = [row.find(f".//*[@class='{name}']") for name in ("flow-label", "flow-text")]
    if None in parts:
        return
    for cell, tag, part in zip(row, ("th", "td"), parts, strict=False):
        cell.tag, cell[:] = tag, list(part if part is not None else ())
        cell.attrib.pop("class", None)


def _node(element: Any, parent: Node) -> Node:
    own: dict[str, str] = {}
    for matcher in _matchers():
        for _specificity, _order, pseudo, declarations in matcher.match(element):
            if pseudo is None:
                own |= declarations
    inherited = {name: parent.get(name) for name in (*_INHERITED, *_INHERITED_LENGTHS)}
    style = inherited | {name: value for name, value in own.items() if value != "inherit"}
    size = points(style.get("font-size", ""), parent.size, parent.size) or parent.size
    # Resolve inherited lengths to points, so that they keep the font size of the element that set them.
    style |= {name: f"{points(style[name], size):f}pt" for name in _INHERITED_LENGTHS}
    source = element.etree_element
    node = Node(source.tag, source.attrib, size, style, [strip_unwritable(source.text or "")])
    children = element.iter_children()
    for child in source:
        if isinstance(child.tag, str) and (found := _node(next(children), node)).get("display") != "none":
            node.children.append(found)
        node.children.append(strip_unwritable(child.tail or ""))
    return node


@cache
def _matchers() -> list[Any]:
    """Return the CSS matchers: browser defaults first, then the sheets' rules, which win regardless of specificity."""
    return [_matcher(_DEFAULTS), _matcher("\n".join((static_root() / name).read_text() for name in _STYLESHEETS))]


def _matcher(css: str) -> Any:
    matcher = cssselect2.Matcher()
    for rule in tinycss2.parse_stylesheet(css, skip_comments=True, skip_whitespace=True):
        if rule.type != "qualified-rule":  # @media and @page are about a screen or the PDF's margins
            continue
        declarations: dict[str, str] = {}
        for one in tinycss2.parse_blocks_contents(rule.content, skip_comments=True, skip_whitespace=True):
            if one.type == "declaration":
                value = _PAPER_MM.sub(r"\1mm", tinycss2.serialize(one.value).strip())
                declarations |= _longhands(one.lower_name, value)
        for selector in cssselect2.compile_selector_list(rule.prelude):
            matcher.add_selector(selector, declarations)
    return matcher


def _longhands(name: str, value: str) -> dict[str, str]:
    words = value.split()
    if name in ("margin", "padding"):
        top, right, bottom, left = [*words, words[1]] if len(words) == 3 else (words * 4)[:4]
        return {f"{name}-{side}": word for side, word in zip(SIDES, (top, right, bottom, left), strict=True)}
    if name in ("margin-block", "padding-block"):
        return {name.replace("block", "top"): words[0], name.replace("block", "bottom"): words[-1]}
    if name == "border":
        return {f"border-{side}": value for side in SIDES}
    if name == "font" and value == "inherit":
        return dict.fromkeys(("font-family", "font-size", "font-weight", "line-height"), value)
    return {name: value}
