"""Recognizes unused PDF content streams that only duplicate a page, as editors leave them when adding page numbers."""

import warnings
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

import pikepdf

from nerima_core.files.redaction import objects
from nerima_core.printing.uploads.text_gaps import TEXT_OPERATORS

# Any other operator may contain an image, or may not be an operator at all.
_KNOWN = TEXT_OPERATORS | {
    "q", "Q", "cm", "w", "J", "j", "M", "d", "ri", "i", "gs", "m", "l", "c", "v", "y", "h", "re", "S", "s", "f", "F",
    "f*", "B", "B*", "b", "b*", "n", "W", "W*", "BT", "ET", "Tc", "Tw", "Tz", "TL", "Tf", "Tr", "Ts", "Td", "TD", "Tm",
    "T*", "CS", "cs", "SC", "SCN", "sc", "scn", "G", "g", "RG", "rg", "K", "k", "Do", "BMC", "BDC", "EMC",
}  # fmt: skip
_SPOKEN = (b"/ActualText", b"/Alt", b"/E ", b"/E(", b"/E<")


@dataclass(frozen=True)
class _Summary:
    """The glyph codes and operator counts of a PDF content stream.

    Text is compared as glyph `codes`, because a leftover stream has lost its fonts.
    """

    codes: bytes
    operators: Counter[str]

    @property
    def curves(self) -> int:
        return self.operators["c"] + self.operators["v"] + self.operators["y"]

    @property
    def lines(self) -> int:
        return self.operators["l"] + 4 * self.operators["re"]

    def holds(self, other: _Summary) -> bool:
        """Return whether this stream contains all the text of `other`, and at least as many curves and lines.

        Additional curves or lines could be outlined letters.
        """
        return other.codes in self.codes and other.curves <= self.curves and other.lines <= self.lines


def duplicate_streams(
    pdf: pikepdf.Pdf, undrawn: Iterable[pikepdf.Stream], drawn: set[objects.Number]
) -> set[objects.Number]:
    """Return the object numbers of the PDF's unused streams (`undrawn`) whose whole text a page repeats in order.

    A stream that may hold more, such as an image, a comment or more curves than that page, does not count. The result
    is empty if the PDF has font data outside `drawn`, the objects that the pages use.
    """
    texts = {stream.objgen: summary for stream in undrawn if (summary := _plain_text(stream))}
    if not texts or _has_undrawn_font(pdf, drawn):
        return set()
    pages = [_summary(page) for page in pdf.pages]
    return {number for number, text in texts.items() if any(page.holds(text) for page in pages)}


def _has_undrawn_font(pdf: pikepdf.Pdf, drawn: set[objects.Number]) -> bool:
    """Return whether the PDF contains font data that no page uses.

    In such a font, the same codes may be other letters.
    """
    keys = ("/ToUnicode", "/FontFile", "/FontFile2", "/FontFile3")
    parts = (item.get(key) for item in objects.dictionaries(pdf) for key in keys)
    return any(isinstance(part, pikepdf.Stream) and part.objgen not in drawn for part in parts)


def _plain_text(stream: pikepdf.Stream) -> _Summary | None:
    try:
        data = stream.read_bytes()
        if stream.get("/Subtype") == "/Image" or b"BT" not in data or any(key in data for key in _SPOKEN):
            return None
        with warnings.catch_warnings(action="error"):  # pikepdf only warns about data after the last operator
            summary = _summary(stream)
    except pikepdf.PdfError, TypeError, ValueError, UserWarning:
        return None
    has_comment = data.count(b"%") > summary.codes.count(b"%")
    if has_comment or not summary.codes or summary.operators.keys() - _KNOWN:
        return None
    return summary


def _summary(owner: pikepdf.Page | pikepdf.Stream) -> _Summary:
    codes = bytearray()
    operators: Counter[str] = Counter()
    for instruction in pikepdf.parse_content_stream(owner):
        operators[str(instruction.operator)] += 1
        for operand in instruction.operands:
            parts = objects.children(operand) if isinstance(operand, pikepdf.Array) else [operand]
            codes += b"".join(bytes(part) for part in parts if isinstance(part, pikepdf.String))
    return _Summary(bytes(codes), operators)
