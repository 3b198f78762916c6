"""Decides whether an Excel number format shows its cell's value or may hide it."""

import re
from dataclasses import dataclass
from enum import IntEnum
from functools import lru_cache

from nerima_core.files.gate.workbook_colours import BLACK, Colour

_PIECE = re.compile(r'"[^"]*"|\[[^\]]*\]|[\\_*].|general|g/標準|am/pm|a/p|,+|.', re.IGNORECASE | re.DOTALL)
_VALUE = re.compile(r"general|g/標準|[0#?@ymdhsgera]|\[(h+|m+|s+)\]")
_CONDITION = re.compile(r"\[[<>=]+-?[\d.]+\]")
# Words and signs beside the value, spacing, thousands or millions, a currency or locale, and kinds of numerals.
_ORNAMENT = re.compile(r'".*"|[\\_].|\* |,,?|[^a-z]|am/pm|a/p|\[\$.*\]|\[(dbnum|natnum)\d+\]', re.DOTALL)
_DATE_CODE = re.compile(r"([ymdhsgera])\1*")
_MINUTES = re.compile(r"h *mm?(?!m)|(?<!m)mm? *s")
_DURATION = re.compile(r"\d{1,3}(\.\d+)?([eE]-\d+)?|=")  # days: a larger number under a time's format is a date
# Of the built-in formats only these leave out a part of a date. They are numbered as in Japanese Excel.
BUILT_IN = {
    **dict.fromkeys(("17", "34", "52", "55"), "yyyy/m"),
    **dict.fromkeys(("18", "19", "20", "21", "32", "33", "45", "47"), "h:mm"),
}
_MASK = re.compile("[●○〇■□◆█×＊]|[*x]{2}")
_INKS: dict[str, Colour] = {"[black]": BLACK, "[red]": (255, 0, 0), "[赤]": (255, 0, 0), "[blue]": (0, 0, 255)}


class ValueKind(IntEnum):
    """The kinds of cell value, in the order of the sections of an Excel number format."""

    POSITIVE = 0
    NEGATIVE = 1
    ZERO = 2
    TEXT = 3


@dataclass(frozen=True)
class Rendering:
    """How a number format displays a value.

    `words` is the literal text that it adds, and `ink`, unless None, overrides the font's colour.
    """

    is_plain: bool
    is_blank: bool
    words: str
    ink: Colour | None


@lru_cache(maxsize=1024)
def rendering(code: str, kind: ValueKind) -> Rendering:
    """Return how the Excel number format `code` displays a value of this kind."""
    sections = _sections_for(code, kind)
    pieces = [piece for section in sections for piece in section]
    # Formats omit a zero, or show it as a dash, only for tidiness.
    shows_value = kind is ValueKind.ZERO or all(any(map(_VALUE.fullmatch, section)) for section in sections)
    return Rendering(
        is_plain=shows_value and all(map(_is_known, pieces)),
        is_blank=not (shows_value or pieces),
        words=literal_text("".join(pieces)),
        ink=next((_INKS[piece] for piece in pieces if piece in _INKS), None),
    )


def hides_date(code: str, stored: str) -> bool:
    """Return whether the format shows the `stored` number as a date or time, and leaves out its month or its day.

    A number below 1,000 under a format that shows only the time is a duration, and hides nothing.
    """
    is_duration = _DURATION.fullmatch(stored) is not None
    return _hides_date(code, is_duration)


@lru_cache(maxsize=1024)
def _hides_date(code: str, is_duration: bool) -> bool:
    for section in _sections_for(code, ValueKind.POSITIVE):
        # A digit placeholder shows the number itself, and an elapsed time in brackets includes all its days.
        if any(_VALUE.fullmatch(piece) and not _DATE_CODE.fullmatch(piece) for piece in section if piece not in "0@"):
            continue
        letters = "".join(piece if _DATE_CODE.fullmatch(piece) else " " for piece in section)
        if "0" in section and "s" not in letters:
            continue
        codes = [match[0] for match in _DATE_CODE.finditer(_MINUTES.sub("h", letters))]
        is_time = all(part[0] in "hs" for part in codes)
        if not codes or (is_time and is_duration):
            continue
        if {"m", "mm", "mmm", "mmmm"}.isdisjoint(codes) or {"d", "dd"}.isdisjoint(codes):
            return True
    return False


def literal_text(code: str) -> str:
    """Return the literal text in an Excel number format, with blanks in place of its codes."""
    words = []
    for piece in _PIECE.findall(code.lower()):
        is_literal = piece.startswith(('"', "\\")) or (len(piece) == 1 and not piece.isascii())
        words.append(piece.strip('"\\') if is_literal else " ")
    return "".join(words)


def _sections_for(code: str, kind: ValueKind) -> list[list[str]]:
    sections: list[list[str]] = [[]]
    for piece in _PIECE.findall(code.lower() or "general"):
        if piece == ";":
            sections.append([])
        else:
            sections[-1].append(piece)
    if _CONDITION.search(code):
        return sections
    if kind is ValueKind.TEXT and "@" in sections[-1]:
        return sections[-1:]
    if kind >= len(sections):
        return sections[:1]
    if kind is ValueKind.TEXT:  # without "@", the section has no placeholder for the text
        return [[piece for piece in sections[kind] if piece == "general" or not _VALUE.fullmatch(piece)]]
    return [sections[kind]]


def _is_known(piece: str) -> bool:
    if _MASK.search(piece):
        return False
    return piece in _INKS or any(pattern.fullmatch(piece) for pattern in (_VALUE, _CONDITION, _ORNAMENT))
