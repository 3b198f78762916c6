"""The letters that a string of a PDF font stands for, and the room each takes. pdfminer.six reads the font."""

from typing import Any, NamedTuple

import pikepdf
from pdfminer.pdffont import PDFUnicodeNotDefined

from files.redaction.marks import transformed
from printing.uploads.fonts import codes_of, read_font

_DEEPEST = -0.25  # em; some fonts declare a descent that would reach into the next line
_NARROWEST = 0.2
UNKNOWN = "\ufffd"


class Glyph(NamedTuple):
    """Lengths are in em."""

    text: str
    advance: float
    sides: tuple[float, float, float, float]
    takes_word_space: bool


class Font:
    """Raises ValueError for a font that cannot be read."""

    def __init__(self, spec: Any) -> None:
        self._font: Any = read_font(spec)
        self._spec = spec
        self._glyphs: dict[int, Glyph] = {}
        self.is_vertical: bool = self._font.is_vertical()

    def glyphs(self, string: bytes) -> list[Glyph]:
        """The glyphs of a string."""
        codes = codes_of(self._font, string)
        for code in set(codes) - self._glyphs.keys():
            self._glyphs[code] = self._glyph(code)
        return [self._glyphs[code] for code in codes]

    def _glyph(self, code: int) -> Glyph:
        try:
            text = self._font.to_unichr(code)
        except PDFUnicodeNotDefined:
            text = UNKNOWN
        advance = self._font.char_width(code)
        if self.is_vertical:
            sides = (-0.5, min(advance, -_NARROWEST), 0.5, 0.0)
        else:
            bottom = min(0.0, max(_DEEPEST, self._font.get_descent()))
            sides = self._declared_sides(code) or (0.0, bottom, max(advance, _NARROWEST), bottom + 1)
        return Glyph(text, advance, sides, code == ord(" ") and not self._font.is_multibyte())

    def _declared_sides(self, code: int) -> tuple[float, float, float, float] | None:
        """A Type 3 font has no em; each glyph states its own box."""
        if "/CharProcs" not in self._spec:
            return None
        at = 0
        for entry in self._spec.Encoding.Differences:
            if not isinstance(entry, pikepdf.Name):
                at = int(entry)
                continue
            if at == code and entry in self._spec.CharProcs:
                for declared in pikepdf.parse_content_stream(self._spec.CharProcs[entry], "d1"):
                    box = transformed(self._font.matrix, list(declared.operands)[2:])
                    return (box.x0, box.y0, box.x1, box.y1) if box.area else None
            at += 1
        return None
