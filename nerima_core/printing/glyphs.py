"""Which characters of a text the form's fonts cannot show.

The fonts stand in the same order as in sheet.css. DejaVu is there for the check mark alone, which no Japanese font of
the distribution has; any other character that only DejaVu knows counts as missing, because it would look foreign.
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
NAME_FAMILY, NAME_PACKAGE = "IPAmjMincho", "fonts-ipamj-mincho"  # the 漢字 of 戸籍; papers print without it too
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
class Missing:
    """印刷できない文字: one character (or base and variation selector), its code point, and what is wrong with it."""

    char: str
    codepoint_label: str
    kind: Kind

    @property
    def name(self) -> str:
        """「U+20BB7 𠮷」; a character without a shape of its own is named by the code point alone."""
        return self.codepoint_label if self.kind == "invisible" else f"{self.codepoint_label} {self.char}"

    @property
    def reason(self) -> str:
        """Why it cannot be printed as it is, in Japanese."""
        return _REASONS[self.kind]


class FontTables(NamedTuple):
    """The code points of a font and its (base, selector) pairs."""

    points: frozenset[int]
    pairs: frozenset[tuple[int, int]]


class FontNotInstalled(RuntimeError):
    """字体がない: the machine lacks a font of the forms."""

    def __init__(self, family: str) -> None:
        super().__init__(f"字体「{family}」が入っていません。")


def find_font(family: str) -> tuple[str, int]:
    """File and index (-1: the file holds one font) of an installed family; FontNotInstalled when there is none."""
    found = subprocess.run(  # noqa: S603  (fixed command; the family is one of ours)
        ["fc-match", "-f", "%{family}\n%{file}\n%{index}", family],  # noqa: S607
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    names, path, index = [*found.split("\n"), "", ""][:3]  # a machine without any font answers nothing
    if family not in names.split(","):
        raise FontNotInstalled(family)
    return path, int(index) if path.endswith(".ttc") else -1


@cache
def font_tables(family: str) -> FontTables:
    """What `family` covers (cmap and its format-14 part); read once per process, 20–90 ms. FontNotInstalled."""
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
    """Whether IPAmj明朝 is installed; looked up once per process."""
    return _is_installed(NAME_FAMILY)


def missing(text: str) -> list[Missing]:
    """The characters of `text` (plain or HTML: markup is ASCII) that do not print as written, each once, in order."""
    bad = {char for char in set(text) if _kind(char) and not _SELECTORS.match(char)}
    found = [(text.index(char), _describe(char)) for char in bad]
    if _SELECTORS.search(text):
        found += [(text.index(pair), _describe(pair)) for pair in _missing_pairs(text)]
    return [item for _, item in sorted(found, key=lambda entry: entry[0])]


def blocking(items: Iterable[Missing]) -> list[Missing]:
    """Those that stop a print until someone allows 〓. A missing variant only warns, and the invisible is left out."""
    return [item for item in items if item.kind == "absent"]


def substitute(text: str) -> str:
    """`text` with 〓 for every character without a shape; invisible ones are dropped."""
    for item in blocking(missing(text)):
        text = text.replace(item.char, GETA)
    return without_invisible(text)


def with_line_breaks(html: str) -> str:
    """`html` with a break for each of Word's and Unicode's, which an earlier release may have stored."""
    pieces = _MARKUP.split(html)
    pieces[::2] = [SOFT_BREAK.sub("<br>", text) for text in pieces[::2]]
    return "".join(pieces)


def without_invisible(text: str) -> str:
    """`text` without the characters that print nothing."""
    for char in set(text):
        if _is_invisible(char):
            text = text.replace(char, "")
    return text


def variant_warning(text: str) -> str:
    """A sentence that names the variants which print in their base form; empty without any."""
    names = "、".join(item.name for item in missing(text) if item.kind == "variant")
    way_out = "" if has_name_font() else "IPAmj明朝の導入を、システム管理者に依頼してください。"
    return names and f"字形のない異体字（{names}）は、元の字形で印刷されます。PDFで確認してください。{way_out}"


def with_variant_fonts(html: str) -> str:
    """`html` with each variant set in a font that has it. Pango chooses by the base alone, and drops the selector."""

    def in_its_font(pair: re.Match[str]) -> str:
        family = _family_of(pair[0])
        if family is None or family == FAMILIES[0]:
            return pair[0]
        return f"""<x-variant style="font-family: '{family}'">{pair[0]}</x-variant>"""  # no rule for a span reaches it

    if not _SELECTORS.search(html):
        return html
    pieces = _MARKUP.split(html)
    pieces[::2] = [_SELECTED.sub(in_its_font, text) for text in pieces[::2]]
    return "".join(pieces)


def _missing_pairs(text: str) -> Iterator[str]:
    """Base and selector where a font shows the base, and none knows the pair."""
    pairs = (base + selector for base, selector in dict.fromkeys(_SELECTED.findall(text)))
    return (pair for pair in pairs if _family_of(pair[0]) and not _family_of(pair))


def _family_of(char: str) -> str | None:
    """The first that has the character, or the base with its selector."""
    for family in (*FAMILIES, NAME_FAMILY):
        # Its private-use characters are not those that an old system meant.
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


def _describe(char: str) -> Missing:
    label = " ".join(f"U+{ord(point):04X}" for point in char)
    return Missing(char, label, "variant" if len(char) > 1 else _kind(char) or "absent")


@cache
def _kind(char: str) -> Kind | None:
    """None for a character that prints; cached, since a ward's texts use a few thousand different ones."""
    if char in "\t\n\r" or char in CHECK_MARKS:
        return None
    if _is_invisible(char):
        return "invisible"
    return None if _family_of(char) else "absent"


@cache
def _is_invisible(char: str) -> bool:
    # Cf holds the direction marks too, with which a text could be shown in another order than it is stored.
    is_control = unicodedata.category(char) in {"Cc", "Cf", "Cs", "Zl", "Zp"}
    return char not in "\t\n\r" and (is_control or not strip_invisible(f"a{char}")[1:])
