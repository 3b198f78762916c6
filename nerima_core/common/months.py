"""Helpers for monthly calendars: a month's weeks, its Japanese name, and its form in URLs (`?month=2024-07`)."""

import calendar
from datetime import date, timedelta

from nerima_core.common.wareki import FIRST_DAY, format_date

_SUNDAY_FIRST = calendar.Calendar(calendar.SUNDAY)
_LAST_MONTH = date(9999, 1, 1)  # later weeks could go beyond the largest date


def read(text: str) -> date | None:
    """Return the first day of a month given as "2024-07", or None if the text is invalid or out of range."""
    try:
        first = date.fromisoformat(f"{text}-01")
    except ValueError:
        return None
    return first if FIRST_DAY < first < _LAST_MONTH else None


def weeks(first: date) -> list[list[date]]:
    """Return the Sunday-first weeks of the month that starts on `first`, padded with days of the adjacent months."""
    return _SUNDAY_FIRST.monthdatescalendar(first.year, first.month)


def words(first: date) -> str:
    """Return the month's name in the Japanese era calendar, such as 「令和6年7月」."""
    text = format_date(first)
    return text[: text.index("月") + 1]


def before(first: date) -> str:
    """Return the month before the one that starts on `first`, as "YYYY-MM"."""
    return f"{first - timedelta(days=1):%Y-%m}"


def after(first: date) -> str:
    """Return the month after the one that starts on `first`, as "YYYY-MM"."""
    return f"{first + timedelta(days=31):%Y-%m}"
