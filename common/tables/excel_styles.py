"""What the styles of an .xlsx say about a cell's text: how its number is shown, and whether it is struck through."""

import re
from collections.abc import Iterable
from datetime import datetime
from functools import lru_cache
from typing import Any, NamedTuple

from openpyxl.styles.numbers import BUILTIN_FORMATS, is_date_format, is_timedelta_format
from openpyxl.utils.datetime import from_excel

from common.tables.excel_layout import MAIN, ON
from common.tables.values import LONGEST_FORMAT, moment_text, number_text

TAGS = (f"{MAIN}numFmt", f"{MAIN}font", f"{MAIN}xf")
# Built into Japanese Excel and never written out in the file, so openpyxl does not know them (ECMA-376, 18.8.30).
_JAPANESE_DATES = frozenset({*range(27, 37), *range(50, 59)})
_ERA_FORMAT = re.compile("ge", re.IGNORECASE)
_LAST_SERIAL = 2_958_465  # 9999-12-31


class Style(NamedTuple):
    """`key`: the number of the format."""

    key: int = 0
    number_format: str = "General"
    is_struck: bool = False

    def shown(self, typed: str, epoch: datetime) -> str:
        """A number of the file as a person would type it."""
        value = float(typed) if "." in typed or "e" in typed.lower() else int(typed)
        is_date, is_duration, is_japanese = _meaning(self.key, self.number_format)
        if not (is_date or (is_japanese and 0 <= value <= _LAST_SERIAL)):
            return number_text(value, self.number_format)
        try:
            return moment_text(from_excel(value, epoch, timedelta=is_duration))
        except (OverflowError, ValueError):
            return "#VALUE!"


@lru_cache(maxsize=256)
def _meaning(key: int, code: str) -> tuple[bool, bool, bool]:
    has_era = _ERA_FORMAT.search(re.sub('"[^"]*"|General', "", code, flags=re.I))
    return is_date_format(code), is_timedelta_format(code), key in _JAPANESE_DATES or bool(has_era)


def read(elements: Iterable[Any]) -> list[Style]:
    """By a cell's `s`, from the TAGS of styles.xml."""
    formats, fonts, used = dict(BUILTIN_FORMATS), [], []
    for one in elements:
        among = one.getparent().tag.removeprefix(MAIN)
        if among == "numFmts":
            formats[int(one.get("numFmtId"))] = one.get("formatCode", "")[:LONGEST_FORMAT]
        elif among == "fonts":
            fonts.append(is_struck(one))
        elif among == "cellXfs":
            used.append((int(one.get("numFmtId", 0)), int(one.get("fontId", 0))))
    return [Style(key, formats.get(key, "General"), any(fonts[font : font + 1])) for key, font in used] or [Style()]


def is_struck(font: Any) -> bool:
    """Of a `font`, or the `rPr` of a run."""
    return any(strike.get("val", "1") in ON for strike in font.iterchildren(f"{MAIN}strike"))
