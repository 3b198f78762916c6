"""Decodes the strings of a PDF font into letters and their sizes. pdfminer.six reads the font."""

from collections.abc import Iterable
from typing import Any, NamedTuple

import pikepdf
from pdfminer.pdffont import PDFUnicodeNotDefined

from nerima_core.files.redaction.marks import transformed
from nerima_core.printing.uploads.fonts import codes_of, read_font

_DEEPEST = -0.25  # em; some fonts declare a descent that would reach into the next line
_NARROWEST = 0.2
UNKNOWN = "\ufffd"


class Glyph(NamedTuple):
    """One glyph of a PDF font, with its text, advance and bounding box. Lengths are in em."""

    text: str
    advance: float
    sides: tuple[float, float, float, float]
    takes_word_space: bool


def font_key(spec: Any) -> object:
    """Return a key that identifies a font within its PDF, even if the font is not an indirect object."""
    return spec.objgen if spec.is_indirect else spec.unparse()


class Font:
    """A PDF font that decodes strings into glyphs, and collects their character codes in `drawn`.

    The constructor raises ValueError for an unreadable font.
    """

    def __init__(self, spec: Any) -> None:
        self._font: Any = read_font(spec)
        self.spec = spec
        self._glyphs: dict[int, Glyph] = {}
        self.drawn: set[int] = set()
        self.is_vertical: bool = self._font.is_vertical()

    def glyphs(self, string: bytes) -> list[Glyph]:
        """Decode a PDF string into its glyphs, and add their codes to `drawn`."""
        codes = codes_of(self._font, string)
        self.drawn.update(codes)
        for code in set(codes) - self._glyphs.keys():
            self._glyphs[code] = self._glyph(code)
        return [self._glyphs[code] for code in codes]

    @property
    def known_codes(self) -> set[int]:
        """The character codes that this font has decoded so far, plus those in its own ToUnicode table."""
        table = getattr(self._font.unicode_map, "cid2unichr", {}) if "/ToUnicode" in self.spec else {}
        return {*self._glyphs, *table}

    def letters(self, codes: Iterable[int]) -> dict[int, str]:
        """Return a dict from each character code to its Unicode text, or to UNKNOWN."""
        return {code: self._letter(code) for code in codes}

    def _letter(self, code: int) -> str:
        try:
            return str(self._font.to_unichr(code))
        except PDFUnicodeNotDefined:
            return UNKNOWN

    def _glyph(self, code: int) -> Glyph:
        text = self._letter(code)
        advance = self._font.char_width(code)
        if self.is_vertical:
            sides = (-0.5, min(advance, -_NARROWEST), 0.5, 0.0)
        else:
            bottom = min(0.0, max(_DEEPEST, self._font.get_descent()))
            sides = self._declared_sides(code) or (0.0, bottom, max(advance, _NARROWEST), bottom + 1)
        return Glyph(text, advance, sides, code == ord(" ") and not self._font.is_multibyte())

    def _declared_sides(self, code: int) -> tuple[float, float, float, float] | None:
        """Return the bounding box that a Type 3 glyph declares, or None if there is none or the font is of another
        type.

        A Type 3 font has no em, so each glyph states its own box.
        """
        if "/CharProcs" not in self.spec:
            return None
        at = 0
        for entry in self.spec.Encoding.Differences:
            if not isinstance(entry, pikepdf.Name):
                at = int(entry)
                continue
            if at == code and entry in self.spec.CharProcs:
                for declared in pikepdf.parse_content_stream(self.spec.CharProcs[entry], "d1"):
                    box = transformed(self._font.matrix, list(declared.operands)[2:])
                    return (box.x0, box.y0, box.x1, box.y1) if box.area else None
            at += 1
        return None
