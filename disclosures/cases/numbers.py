"""受付番号の読み取り: a request's number in any spelling, as somebody types it into a search box."""

import re
import unicodedata
from typing import NamedTuple

from nerima_core.common.wareki.eras import ERA_PATTERN, NEWEST, era_named

_YEAR = rf"(?P<era>{ERA_PATTERN})?\s*(?P<year>元|[0-9]{{1,4}})"
_SERIAL = r"(?:第\s*)?(?P<serial>[0-9]{1,9})\s*号?"
_SPELLINGS = (
    re.compile(rf"{_YEAR}\s*(?:年度|年)?\s*(?:[-‐‑–—−ー/.・\s]|(?<=[年度])|(?=第))\s*{_SERIAL}"),
    re.compile(rf"{_YEAR}\s*年度"),
    re.compile(rf"(?P<era>{ERA_PATTERN})\s*(?P<year>元|[0-9]{{1,2}})"),
    re.compile(_SERIAL),
)
_WESTERN = 1000  # from here on a year without an era is one of the western calendar


class Number(NamedTuple):
    """受付番号: a 年度, a number within it, or both."""

    fiscal_year: int | None
    serial: int | None


def read(text: str) -> Number | None:
    """「令和3年度第12号」「R3-12」「2021-12」; 「12」 of any year; 「R3」「3年度」 all of a year. None: no number."""
    plain = unicodedata.normalize("NFKC", text).strip().upper()
    found = next((match for spelling in _SPELLINGS if (match := spelling.fullmatch(plain))), None)
    if found is None:
        return None
    parts = found.groupdict()
    year, serial = parts.get("year"), parts.get("serial")
    return Number(_western(parts.get("era"), year) if year else None, int(serial) if serial else None)


def _western(era: str | None, year: str) -> int:
    count = 1 if year == "元" else int(year)
    if era is None and count >= _WESTERN:
        return count
    return (era_named(era) if era else NEWEST).western(count)
