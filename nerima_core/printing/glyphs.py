"""Finds and handles the characters that the sheets' fonts cannot print.

The fonts are tried in the same order as in sheet.css. DejaVu is used only for the check mark, which none of the
distribution's Japanese fonts has. Any other character that only DejaVu has counts as missing, because it would look out
of place.
"""

import re
import subprocess
import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from typing import Literal, NamedTuple

from nerima_core.common.text import SOFT_BREAK, strip_invisible

FAMILIES = ("BIZ UDMincho", "Noto Serif CJK JP")
NAME_FAMILY, NAME_PACKAGE = "IPAmjMincho", "fonts-ipamj-mincho"  # optional; has the family registers' (戸籍) kanji
OTHER_FAMILIES = ("BIZ UDGothic", "DejaVu Sans")  # for marked changes; for ☑
CHECK_MARKS = frozenset("☑☐")
GETA = "〓"

Kind = Literal["absent", "variant", "invisible"]

_SELECTED = re.compile("(.)([\ufe00-\ufe0f\U000e0100-\U000e01ef])", re.DOTALL)
_SELECTORS = re.compile("[\ufe00-\ufe0f\U000e0100-\U000e01ef]")
_MARKUP = re.compile(r"(<(?:svg|style)\b.*?</(?:svg|style)>|<[^>]*>)", re.DOTALL)
_REASONS: dict[Kind, str] = {
    "absent": "字体に字形がない",
    "variant": "異体字の字形がない（元の字形で印刷される）",
    "invisible": "表示されない制御文字",
}


@dataclass(frozen=True)
class UnprintableCharacter:
    """A character, or a base plus variation selector, that cannot be printed as written, with its code
    points and why.
    """

    char: str
    codepoint_label: str
    kind: Kind

    @property
    def name(self) -> str:
        """The character's label for messages, such as 「U+20BB7 𠮷」; only the code point if it is invisible."""
        return self.codepoint_label if self.kind == "invisible" else f"{self.codepoint_label} {self.char}"

    @property
    def reason(self) -> str:
        """The Japanese explanation of why the character cannot be printed as written."""
        return _REASONS[self.kind]


class FontTables(NamedTuple):
    """The code points and the (base, variation selector) pairs that a font covers."""

    points: frozenset[int]
    pairs: frozenset[tuple[int, int]]


class FontNotInstalled(RuntimeError):
    """Raised when a font that the sheets need is not installed."""

    def __init__(self, family: str) -> None:
        super().__init__(f"字体「{family}」が入っていません。")


def find_font(family: str) -> tuple[str, int]:
    """Return the file path and collection index (-1 for a single-font file) of a font family.

    Raises FontNotInstalled.
    """
    found = subprocess.run(  # noqa: S603  (fixed command; the family is one of ours)
        ["fc-match", "-f", "%{family}\n%{file}\n%{index}", family],  # noqa: S607
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    names, path, index = [*found.split("\n"), "", ""][:3]  # fc-match prints nothing if no font is installed
    if family not in names.split(","):
        raise FontNotInstalled(family)
    return path, int(index) if path.endswith(".ttc") else -1


@cache
def font_tables(family: str) -> FontTables:
    """Return the code points and variation sequences (cmap format 14) that a font family covers.

    Reading takes 20–90 ms and is cached per process. Raises FontNotInstalled.
    """
    from fontTools.ttLib import TTFont

    path, index = find_font(family)
    with TTFont(path, fontNumber=index, lazy=True) as font:
        variants: dict[int, list[tuple[int, str | None]]] = next(
            (table.uvsDict for table in font["cmap"].tables if table.format == 14), {}
        )
        points = frozenset(font.getBestCmap())
        pairs = frozenset((base, selector) for selector, entries in variants.items() for base, _ in entries)
    return FontTables(points, pairs)


def has_name_font() -> bool:
    """Return whether the optional font for personal names, IPAmj Mincho, is installed. Cached per process."""
    return _is_installed(NAME_FAMILY)


def missing(text: str) -> list[UnprintableCharacter]:
    """Return the characters of `text` that cannot be printed as written, each once, in order of appearance.

    The text may be HTML, since markup is ASCII.
    """
    bad = {char for char in set(text) if _kind(char) and not _SELECTORS.match(char)}
    found = [(text.index(char), _describe(char)) for char in bad]
    if _SELECTORS.search(text):
        found += [(text.index(pair), _describe(pair)) for pair in _missing_pairs(text)]
    return [item for _, item in sorted(found, key=lambda entry: entry[0])]


def blocking(items: Iterable[UnprintableCharacter]) -> list[UnprintableCharacter]:
    """Return the characters that have no glyph at all, which block printing until the user accepts 〓 for them.

    A missing variant only causes a warning, and invisible characters are dropped.
    """
    return [item for item in items if item.kind == "absent"]


def substitute(text: str) -> str:
    """Return `text` with 〓 in place of each character that has no glyph, and without invisible characters."""
    for item in blocking(missing(text)):
        text = text.replace(item.char, GETA)
    return without_invisible(text)


def with_line_breaks(html: str) -> str:
    """Replace Word's and Unicode's line break characters, which an earlier release may have stored, with `<br>`."""
    pieces = _MARKUP.split(html)
    pieces[::2] = [SOFT_BREAK.sub("<br>", text) for text in pieces[::2]]
    return "".join(pieces)


def without_invisible(text: str) -> str:
    """Return `text` without control and other invisible characters, except for tabs and line ends."""
    for char in set(text):
        if _is_invisible(char):
            text = text.replace(char, "")
    return text


def variant_warning(text: str) -> str:
    """Return a warning that lists the kanji variants in `text` that will print in their base form, or "" if none."""
    names = "、".join(item.name for item in missing(text) if item.kind == "variant")
    way_out = "" if has_name_font() else "IPAmj明朝の導入を、システム管理者に依頼してください。"
    return names and f"字形のない異体字（{names}）は、元の字形で印刷されます。PDFで確認してください。{way_out}"


def with_variant_fonts(html: str) -> str:
    """Return `html` with each kanji variant that only a fallback font has wrapped in an element in that font.

    Pango would choose the font by the base character alone and drop the variation selector.
    """

    def in_its_font(pair: re.Match[str]) -> str:
        family = _family_of(pair[0])
        if family is None or family == FAMILIES[0]:
            return pair[0]
        # not a span, so that CSS rules for spans do not apply
        return f"""<x-variant style="font-family: '{family}'">{pair[0]}</x-variant>"""

    if not _SELECTORS.search(html):
        return html
    pieces = _MARKUP.split(html)
    pieces[::2] = [_SELECTED.sub(in_its_font, text) for text in pieces[::2]]
    return "".join(pieces)


def _missing_pairs(text: str) -> Iterator[str]:
    """Yield each variation sequence in `text` that no font has, although some font has its base character."""
    pairs = (base + selector for base, selector in dict.fromkeys(_SELECTED.findall(text)))
    return (pair for pair in pairs if _family_of(pair[0]) and not _family_of(pair))


def _family_of(char: str) -> str | None:
    """Return the first font family that has the character or variation sequence, or None."""
    for family in (*FAMILIES, NAME_FAMILY):
        # The name font's private-use characters are not the ones that a legacy system meant by those code points.
        if family == NAME_FAMILY and (unicodedata.category(char[0]) == "Co" or not has_name_font()):
            break
        tables = font_tables(family)
        if tuple(map(ord, char)) in tables.pairs or (len(char) == 1 and ord(char) in tables.points):
            return family
    return None


@cache
def _is_installed(family: str) -> bool:
    try:
        return bool(find_font(family))
    except FontNotInstalled, OSError:
        return False


def _describe(char: str) -> UnprintableCharacter:
    label = " ".join(f"U+{ord(point):04X}" for point in char)
    return UnprintableCharacter(char, label, "variant" if len(char) > 1 else _kind(char) or "absent")


@cache
def _kind(char: str) -> Kind | None:
    """Return why `char` cannot be printed ("invisible" or "absent"), or None if it can.

    The cache stays small, since a municipality's texts use only a few thousand characters.
    """
    if char in "\t\n\r" or char in CHECK_MARKS:
        return None
    if _is_invisible(char):
        return "invisible"
    return None if _family_of(char) else "absent"


@cache
def _is_invisible(char: str) -> bool:
    # Category Cf includes the direction marks, which could display a text in a different order than it is stored.
    is_control = unicodedata.category(char) in {"Cc", "Cf", "Cs", "Zl", "Zp"}
    return char not in "\t\n\r" and (is_control or not strip_invisible(f"a{char}")[1:])
