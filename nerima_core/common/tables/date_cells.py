"""Marks exported cells that contain a date, so that they are written to a workbook as dates that can be sorted."""

import re
from datetime import date, datetime, time
from functools import lru_cache
from typing import NamedTuple

from nerima_core.common import wareki

_SHORT = "[$-411]ge.m.d"
_LONG = '[$-411]ggge"年"m"月"d"日"'
_WHOLE_DAY = re.compile(
    r"(?P<day>[A-Z][0-9]{1,2}\.[0-9]{1,2}\.[0-9]{1,2}|[0-9]{4}-[0-9]{2}-[0-9]{2}"
    r"|(?P<long>\w{2}(?:元|[0-9]{1,2})年[0-9]{1,2}月[0-9]{1,2}日))"
    r"(?: (?P<hour>[01]?[0-9]|2[0-3]):(?P<minute>[0-5][0-9]))?"
)
_FIRST_DAY = date(1900, 3, 1)  # spreadsheets disagree about earlier days


class DateText(str):
    """A string that may contain a formatted date (R4.6.1).

    It is exported as text in CSV and JSON. In Excel it is a date if it names a whole day and says nothing else.
    """

    __slots__ = ()


class Moment(NamedTuple):
    value: date
    number_format: str


@lru_cache(maxsize=4096)  # a column repeats its dates
def read_moment(text: str) -> Moment | None:
    """Return the day, or day and time, that `text` names, with an Excel number format that shows it in era style.

    Return None for a partial date (R4.6), a date with other words (R4.6.1以降継続) and any other text.
    """
    if not (found := _WHOLE_DAY.fullmatch(text)):
        return None
    try:
        day = wareki.parse(found["day"]).start
    except wareki.DateTextError:
        return None
    if day is None or day < _FIRST_DAY:
        return None
    number_format = _LONG if found["long"] else _SHORT
    if found["hour"] is None:
        return Moment(day, number_format)
    return Moment(datetime.combine(day, time(int(found["hour"]), int(found["minute"]))), f"{number_format} h:mm")
