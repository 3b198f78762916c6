"""Formats a date in the Japanese era styles that the municipality uses."""

from collections.abc import Callable
from datetime import date

from nerima_core.common.wareki.eras import WEEKDAYS, WIDE_DIGITS, era_of, year_text


def format_month(day: date) -> str:
    """Format the year and month of a date in the era of that day: 令和4年1月."""
    era = era_of(day)
    return f"{era.name}{year_text(era.year_of(day.year))}年{day.month}月"


def _long(day: date) -> str:
    return f"{format_month(day)}{day.day}日"


def _short(day: date) -> str:
    era = era_of(day)
    return f"{era.letter}{era.year_of(day.year)}.{day.month}.{day.day}"


def _dual(day: date) -> str:
    era = era_of(day)
    return f"{day.year}年（{era.name}{year_text(era.year_of(day.year))}年）{day.month}月{day.day}日"


STYLES: dict[str, Callable[[date], str]] = {
    "long": _long,
    "wide": lambda day: _long(day).translate(WIDE_DIGITS),
    "short": _short,
    "dual": _dual,
    "weekday": lambda day: f"{_long(day)}（{WEEKDAYS[day.weekday()]}）",
}


def format_date(day: date, style: str = "long") -> str:
    """Format a date in a Japanese era style. For 2022-01-24, the styles give:

    - ``long``     令和4年1月24日 (documents and sheets; year 1 is 元年)
    - ``wide``     令和４年１月２４日 (documents of 2013)
    - ``short``    R4.1.24 (narrow columns; year 1 is R1)
    - ``dual``     2022年（令和4年）1月24日 (press releases)
    - ``weekday``  令和4年1月24日（月） (running text on screen)

    Raises KeyError for another style, and ValueError for a day before 1873.
    """
    return STYLES[style](day)


def month_day(day: date) -> str:
    """Format a date as month, day and weekday, without the year: 12月29日（水）."""
    return f"{day.month}月{day.day}日（{WEEKDAYS[day.weekday()]}）"
