"""Defines `PartialDate` (部分日付): a date that may be known only to the month or year, with its original text."""

import re
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import Self

from django.db.models import TextChoices

from nerima_core.common.wareki.eras import era_of, era_of_fiscal_year, year_text
from nerima_core.common.wareki.formats import format_date


class Precision(TextChoices):
    """How precisely a partial date is known.

    Except for `DAY`, the label is shown beside the date that a form field echoes back.
    """

    DAY = "day", "日まで"
    THIRD = "third", "旬まで"
    MONTH_END = "month_end", "月末"
    MONTH = "month", "月まで"
    YEAR = "year", "年まで"
    FISCAL_YEAR = "fiscal_year", "年度"
    OPEN = "open", "以降継続"
    BLANK = "blank", "記入なし"


_DAY = r"(?:[0-9]{4}-[0-9]{2}-[0-9]{2})?"
_SERIAL = re.compile(
    rf"(?P<start>{_DAY})/(?P<end>{_DAY})/(?P<precision>[a-z_]+)(?:-(?P<basis>[a-z_]+))?/(?P<text>.*)", re.S
)
# Matches those words after a date that qualify its meaning ("as of", "about", "planned").
_QUALIFIER = re.compile(r"(現在|時点|頃|ごろ|予定)[\s)）\]］】]*\Z")


@dataclass(frozen=True)
class PartialDate:
    """A date of limited precision (部分日付): its first and last day, its precision, and the text exactly as entered.

    `start` and `end` are inclusive, and None where there is none. An open-ended date (以降継続) has a start, no end,
    the precision `open`, and the precision of its start in `basis`; otherwise `basis` equals `precision`. A blank date
    has neither start nor end, and keeps its template as text (「令和　年　月　日」). An instance is true unless blank,
    and `str()` gives the text.
    """

    start: date | None
    end: date | None
    precision: Precision
    text: str
    basis: Precision | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "precision", Precision(self.precision))
        object.__setattr__(self, "basis", Precision(self.basis or self._usual_basis()))
        if not self._is_consistent():
            raise ValueError(f"not a partial date: {self.start} {self.end} {self.precision} {self.basis}")

    def _usual_basis(self) -> Precision:
        return Precision.DAY if self.precision == Precision.OPEN else self.precision

    def _is_consistent(self) -> bool:
        if self.precision == Precision.BLANK:
            return self.start is None and self.end is None
        if self.precision == Precision.OPEN:
            return self.start is not None and self.end is None
        return self.start is not None and self.end is not None and self.start <= self.end

    def __str__(self) -> str:
        return self.text

    def __bool__(self) -> bool:
        return not self.is_blank

    @property
    def is_blank(self) -> bool:
        """Whether this is a blank date, in which nothing was filled in."""
        return self.precision == Precision.BLANK

    @property
    def is_open(self) -> bool:
        """Whether the date is open-ended (以降継続): it has a start but no end."""
        return self.precision == Precision.OPEN

    @classmethod
    def of(cls, day: date, style: str = "long") -> Self:
        """Create a partial date for exactly one day, with its text formatted by `format_date` in `style`."""
        return cls(day, day, Precision.DAY, format_date(day, style))

    @classmethod
    @lru_cache(maxsize=1024)  # most rows of a table contain the blank date
    def deserialise(cls, serial: str) -> Self:
        """Parse the database text `START/END/PRECISION/original` into a partial date.

        Raises ValueError if malformed.
        """
        match = _SERIAL.fullmatch(serial)
        if not match:
            raise ValueError(f"not START/END/PRECISION/original: {serial!r}")
        start, end = (date.fromisoformat(match[side]) if match[side] else None for side in ("start", "end"))
        basis = Precision(match["basis"]) if match["basis"] else None
        return cls(start, end, Precision(match["precision"]), match["text"], basis)

    def serialise(self) -> str:
        """Return the text that is stored in the database: `START/END/PRECISION/original`.

        Days are in ISO format, and a missing day is empty. If an open-ended date (以降継続) has a start that is less
        precise than a day, that precision is appended (`open-month`). The original text comes last because it may
        contain any character.
        """
        kind = self.precision.value
        if self.basis != self._usual_basis():
            kind += f"-{self.basis}"
        return f"{self.start or ''}/{self.end or ''}/{kind}/{self.text}"

    @property
    def qualifier(self) -> str:
        """The word that qualifies the date in its original text, such as ごろ (about) or 予定 (planned); usually ""."""
        found = _QUALIFIER.search(self.text)
        return found[1] if found and not self.is_blank else ""

    def told(self) -> str:
        """Return the date in canonical era style, followed by its qualifier: 昭和60年ごろ, 令和9年4月1日（木）予定."""
        return self.display() + self.qualifier

    def display(self, dense: bool = False) -> str:
        """Return the date in canonical Japanese era style, however it was entered; "" for a blank date.

        Examples: 令和4年6月1日（水）, 令和4年6月, 令和6年1月上旬, 平成25年1月末, 令和3年度, 令和4年,
        令和3年4月1日（木）以降継続.
        With `dense`: R4.6.1, R4.6, R6.1上旬, H25.1末, R3年度, R4, R3.4.1以降継続. A month or year that spans two eras
        (entered with a western year) stays western: 1989年1月.
        """
        if self.start is None:
            return ""
        written = _dense(self.start, self.end, self.basis) if dense else _long(self.start, self.end, self.basis)
        return written + ("以降継続" if self.is_open else "")


BLANK = PartialDate(None, None, Precision.BLANK, "")


def blank() -> PartialDate:
    """Return the blank partial date, which is the default of every partial date field."""
    return BLANK


def _year(start: date, end: date | None, long: bool) -> str:
    """Format the year as 令和4年, or R4 unless `long`.

    Use the western year if `start` and `end` are in different eras.
    """
    era = era_of(start)
    if end and era_of(end) != era:
        return f"{start.year}年" if long else str(start.year)
    year = era.year_of(start.year)
    return f"{era.name}{year_text(year)}年" if long else f"{era.letter}{year}"


def _fiscal_year(start: date, long: bool) -> str:
    era = era_of_fiscal_year(start.year)
    year = era.year_of(start.year)
    return f"{era.name}{year_text(year)}年度" if long else f"{era.letter}{year}年度"


def _suffix(start: date, basis: Precision | None) -> str:
    if basis == Precision.THIRD:
        return ("上旬", "中旬", "下旬", "下旬")[(start.day - 1) // 10]
    return "末" if basis == Precision.MONTH_END else ""


def _long(start: date, end: date | None, basis: Precision | None) -> str:
    if basis == Precision.DAY:
        return format_date(start, "weekday")
    if basis == Precision.FISCAL_YEAR:
        return _fiscal_year(start, long=True)
    month = "" if basis == Precision.YEAR else f"{start.month}月"
    return _year(start, end, long=True) + month + _suffix(start, basis)


def _dense(start: date, end: date | None, basis: Precision | None) -> str:
    if basis == Precision.DAY:
        return format_date(start, "short")
    if basis == Precision.FISCAL_YEAR:
        return _fiscal_year(start, long=False)
    month = "" if basis == Precision.YEAR else f".{start.month}"
    return _year(start, end, long=False) + month + _suffix(start, basis)
