"""Reads the fonts of an uploaded PDF with pdfminer.six."""

import logging
from decimal import Decimal

import pikepdf
from pdfminer.pdffont import PDFFont
from pdfminer.pdfinterp import PDFResourceManager
from pdfminer.pdftypes import PDFStream
from pdfminer.psexceptions import PSException
from pdfminer.psparser import LIT

# Silence pdfminer, because its log quotes text from the page.
logging.getLogger("pdfminer").setLevel(logging.CRITICAL)
_UNREAD = frozenset({"/Resources", "/CharProcs", "/Filter", "/DecodeParms"})


def read_font(spec: pikepdf.Object) -> PDFFont:
    """Convert a PDF font dictionary to a pdfminer font. Raises ValueError if the font cannot be read."""
    try:
        return PDFResourceManager(caching=False).get_font(None, _entries(spec))
    except PSException as error:
        raise ValueError(str(error)) from error


def codes_of(font: PDFFont, string: bytes) -> list[int]:
    """Return the character codes of a PDF string in `font`. With an unknown CMap, return -1 for every two bytes."""
    return list(font.decode(string)) or [-1] * (len(string) // 2)


def _entries(dictionary: pikepdf.Object) -> dict[str, object]:
    return {key[1:]: _converted(value) for key, value in dictionary.items() if key not in _UNREAD}


def _converted(item: object) -> object:
    """Convert a pikepdf object to its pdfminer equivalent, recursively."""
    if isinstance(item, pikepdf.Stream):
        return PDFStream(_entries(item.stream_dict), item.read_bytes())
    if isinstance(item, pikepdf.Dictionary):
        return _entries(item)
    if isinstance(item, pikepdf.Array):
        return [_converted(part) for part in item]
    if isinstance(item, pikepdf.Name):
        return LIT(bytes(item)[1:].decode("latin-1"))
    if isinstance(item, pikepdf.String):
        return bytes(item)
    return float(item) if isinstance(item, Decimal) else item
