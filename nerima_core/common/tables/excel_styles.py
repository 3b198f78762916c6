"""Reads the cell styles of an .xlsx that affect the text shown: number format, symbol font and strikethrough."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from nerima_core.common.tables import number_formats, symbols
from nerima_core.common.tables.excel_layout import MAIN, ON
from nerima_core.common.tables.values import LONGEST_FORMAT

TAGS = (f"{MAIN}numFmt", f"{MAIN}font", f"{MAIN}xf")


class Style(NamedTuple):
    """The parts of an Excel cell style that affect the text shown.

    `symbol_font` is the font's name if it is a symbol font. `is_box` means that TRUE and FALSE are drawn as a checkbox.
    """

    number_format: str = "General"
    is_struck: bool = False
    symbol_font: str = ""
    is_box: bool = False
    changes_text: bool = False


def read(elements: Iterable[Any]) -> list[Style]:
    """Build the cell styles from the TAGS elements of styles.xml, as a list indexed by a cell's `s` attribute."""
    formats, fonts, used = dict(number_formats.BUILT_IN), [], []
    for one in elements:
        among = one.getparent().tag.removeprefix(MAIN)
        if among == "numFmts":
            formats[int(one.get("numFmtId"))] = one.get("formatCode", "")[:LONGEST_FORMAT]
        elif among == "fonts":
            fonts.append((is_struck(one), symbol_font(one)))
        elif among == "cellXfs":
            is_box = next(one.iter("{*}xfComplement"), None) is not None
            used.append((int(one.get("numFmtId", 0)), int(one.get("fontId", 0)), is_box))
    styles = []
    for key, font, is_box in used:
        code, (struck, face) = formats.get(key, "General"), fonts[font] if font < len(fonts) else (False, "")
        styles.append(Style(code, struck, face, is_box, bool(face) or number_formats.around_text(code) is not None))
    return styles or [Style()]


def symbol_font(font: Any) -> str:
    """Return the font name in a `font` or `rPr` element if it is a symbol font; otherwise ""."""
    names = (one.get("val", "") for one in font.iterchildren(f"{MAIN}name", f"{MAIN}rFont"))
    return next(filter(symbols.is_symbol_font, names), "")


def vertical_alignment(font: Any) -> str:
    """Return the vertical alignment in a run's `rPr` element, such as "superscript" or "subscript", or ""."""
    return next((str(one.get("val", "")) for one in font.iterchildren(f"{MAIN}vertAlign")), "")


def is_struck(font: Any) -> bool:
    """Return whether a `font` or `rPr` element specifies strikethrough."""
    return any(strike.get("val", "1") in ON for strike in font.iterchildren(f"{MAIN}strike"))
