"""Parses and formats Japanese era dates (和暦)."""

from datetime import date

from nerima_core.common.wareki.eraless import readings_without_era
from nerima_core.common.wareki.eras import FIRST_DAY, era_of
from nerima_core.common.wareki.errors import DateTextError
from nerima_core.common.wareki.formats import STYLES, format_date, month_day
from nerima_core.common.wareki.parser import is_template, read, squeeze
from nerima_core.common.wareki.partial import BLANK, PartialDate, Precision, blank
from nerima_core.common.wareki.resolution import resolve

__all__ = [
    "BLANK",
    "FIRST_DAY",
    "STYLES",
    "DateTextError",
    "PartialDate",
    "Precision",
    "blank",
    "era_of",
    "format_date",
    "month_day",
    "parse",
    "readings_without_era",
]


def parse(text: str, after: date | PartialDate | None = None) -> PartialDate:
    """Parse a Japanese or western date text into a `PartialDate`, which keeps the original text unchanged.

    Accepts era dates, long or short (令和4年6月1日, 令4.6.1, R4/6/1, R040601, 元年, ㋿), western dates (2022/6/1,
    20220601) and both together (2021年（令和3年）12月3日). The precision may be a day, a third of a month (初旬 =
    1–10), a month's end, a month, a year or a fiscal year (年度). 以降継続 means no end. A weekday in brackets must be
    correct. An unfilled template gives a blank date.

    `after` is the preceding date in the document. It supplies a missing year (8月), year and month (18日), or era
    (【3年5月】, ２４年度). Without `after`, a year with no era is in the newest era: 4.6.1 is 令和4年6月1日.

    A month, third or year that names its era covers only the days of that era: 昭和64年 ends on January 7.
    Raises DateTextError (a ValueError) with a Japanese message that says what is wrong.
    """
    if is_template(squeeze(text)):
        return PartialDate(None, None, Precision.BLANK, text)
    parts = read(text)
    span = resolve(parts, after.start if isinstance(after, PartialDate) else after)
    if parts.is_open:
        return PartialDate(span.start, None, Precision.OPEN, text, basis=span.precision)
    return PartialDate(span.start, span.end, span.precision, text)
