"""Detects codes that a spreadsheet has converted to numbers or dates: 004217 to 4217, or 7-21 to 7月21日."""

import re
import unicodedata
from collections.abc import Iterable
from datetime import date, timedelta
from decimal import Decimal

_MONTH = "(?:0?[1-9]|1[0-2])"
_DAY = "(?:0?[1-9]|[12][0-9]|3[01])"
_MONTH_NAME = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
_DATE = re.compile(
    rf"(?:(?:令和|平成|昭和)?(?:\d+|元)年)?{_MONTH}月(?:{_DAY}日)?"
    rf"|(?:19|20)\d\d(?:/{_MONTH}/{_DAY}|(?=-\d\d-\d\d)-{_MONTH}-{_DAY})(?: 0?0:00(?::00)?)?"
    rf"|{_MONTH}/{_DAY}/\d\d(?:\d\d)?|{_DAY}-{_MONTH_NAME}(?:-\d+)?|{_MONTH_NAME}-\d+"
)
# A spreadsheet keeps fifteen digits, and writes zeros for the rest.
_FLOAT = re.compile(r"\d(?:\.\d+)?[Ee][+-]\d+|\d+\.0+|\d{1,3}(?:,\d{3})+|[1-9]\d{14}0+")
_NUMBER = re.compile(r"[0-9]{1,30}(?:\.[0-9]{1,30})?")
_HYPHENATED = re.compile(r"\d{1,4}(?:[-/]\d{1,2}){1,2}")
_EPOCH = date(1899, 12, 30)
_SERIAL_DIGITS = 5
_EXPONENT_FROM = 12  # digits
_SHOWN_DIGITS = 6


def conversion_warning(code: str) -> str:
    """Return a warning if the code looks like a date or number that a spreadsheet converted it to; otherwise ""."""
    if _DATE.fullmatch(code):
        return f"「{code}」：表計算ソフトが、番号を日付に変換した可能性があります。"
    if _FLOAT.fullmatch(code):
        return f"「{code}」：表計算ソフトが、番号を数値に変換した可能性があります。"
    return ""


def is_converted(stored: str, text: str) -> bool:
    """Return whether `text` looks like the result of a spreadsheet converting the code `stored` to a number or date."""
    stored = unicodedata.normalize("NFKC", stored)
    if _HYPHENATED.fullmatch(stored):
        return bool(_DATE.fullmatch(text) and not _DATE.fullmatch(stored)) or _is_serial_of(stored, text)
    if stored == text or not (_NUMBER.fullmatch(stored) and _NUMBER.fullmatch(text)):
        return False
    if Decimal(stored) == Decimal(text):
        return len(text) < len(stored)
    return len(stored) >= _EXPONENT_FROM and Decimal(f"{Decimal(stored):.{_SHOWN_DIGITS}g}") == Decimal(text)


def _is_serial_of(stored: str, text: str) -> bool:
    if len(text) != _SERIAL_DIGITS or not text.isdecimal():
        return False
    day = _EPOCH + timedelta(days=int(text))
    return {int(part) for part in re.findall(r"\d+", stored)} <= {day.year, day.year % 100, day.month, day.day}


class KnownCodes:
    """The codes already in a register, used to detect a new code that a spreadsheet has damaged."""

    def __init__(self, codes: Iterable[str]) -> None:
        self.codes = set(codes)
        numeric = sorted(code for code in self.codes if code.isdecimal())
        self._by_value = {code.lstrip("0"): code for code in numeric}
        self._width = 0
        if any(code.startswith("0") for code in numeric):
            self._width = min(map(len, numeric))

    def twin(self, code: str) -> str:
        """Return the known all-digit code that equals `code` apart from leading zeros, or ""."""
        return self._by_value.get(code.lstrip("0"), "")

    def doubt(self, code: str) -> str:
        """Return a warning if a spreadsheet may have damaged the code, as by dropping leading zeros; otherwise ""."""
        if not code or code in self.codes:
            return ""
        if twin := self.twin(code):
            return (
                f"「{code}」：登録済みの「{twin}」と、先頭の0のみ異なります。表計算ソフトで0が消えた可能性があります。"
            )
        if code.isdecimal() and not code.startswith("0") and len(code) < self._width:
            return f"「{code}」：登録済みの番号より桁が少なく、表計算ソフトで先頭の0が消えた可能性があります。"
        return conversion_warning(code)
