"""Parses a fiscal year (年度) from a table cell or from `?year=`."""

import re
import unicodedata
from datetime import date
from typing import NamedTuple

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import FIRST_DAY
from nerima_core.common.wareki.eras import ERA_PATTERN, era_named

_YEAR = re.compile(rf"(?:(?P<western>[0-9]{{4}})|(?P<era>{ERA_PATTERN})\.?(?P<year>元|[0-9]{{1,2}}))(?:年度?)?")
_BOTH_CALENDARS = re.compile(r"([^()]+)\(([^()]+)\)(?:年度?)?")
_QUOTED = 20  # characters of the input that a message repeats


def parse_year(text: str) -> int:
    """Parse a fiscal year: 2021 for 「2021」, 「令和3年度」, 「R3」 or 「令和3（2021）年度」.

    Raises ValueError with a Japanese message.
    """
    folded = "".join(unicodedata.normalize("NFKC", text).upper().split())
    both = _BOTH_CALENDARS.fullmatch(folded)
    years = {_year_of(part) for part in (both.groups() if both else [folded])}
    if len(years) > 1 or (year := years.pop()) is None:
        raise ValueError(f"「{text[:_QUOTED]}」は年度として読み取れません（例：令和3年度、2021）。")
    return year


def _year_of(text: str) -> int | None:
    match = _YEAR.fullmatch(text)
    if match is None:
        return None
    if match["western"]:
        year = int(match["western"])
        return year if FIRST_DAY.year <= year < date.max.year else None
    era = era_named(match["era"])
    year = era.western(1 if match["year"] == "元" else int(match["year"]))
    return year if era.first.year <= year <= era.last.year else None


class RequestedYear(NamedTuple):
    """The fiscal year requested in a query string.

    `year` is None if none was given, or if `error` explains a problem.
    """

    year: int | None = None
    error: str = ""


def requested_year(text: str, today: date) -> RequestedYear:
    """Parse a requested fiscal year.

    The result has an error instead if the text is invalid or the year has not begun, and neither for blank text.
    """
    if not text.strip():
        return RequestedYear()
    try:
        year = parse_year(text)
    except ValueError as error:
        return RequestedYear(error=str(error))
    if year > fiscal_year.of(today):
        return RequestedYear(error=f"{fiscal_year.label(year)}は、まだ始まっていません。")
    return RequestedYear(year)
