"""月の暦: the weeks of a month as a wall calendar has them, and a month in an address (`?month=2024-07`)."""

import calendar
from datetime import date, timedelta

from nerima_core.common.wareki import FIRST_DAY, format_date

_SUNDAY_FIRST = calendar.Calendar(calendar.SUNDAY)
_LAST_MONTH = date(9999, 1, 1)  # weeks beyond the last year are none


def read(text: str) -> date | None:
    """The first day of 「2024-07」; None for anything else, and before the calendar begins."""
    try:
        first = date.fromisoformat(f"{text}-01")
    except ValueError:
        return None
    return first if FIRST_DAY < first < _LAST_MONTH else None


def weeks(first: date) -> list[list[date]]:
    """The weeks of the month that begins with `first`, from Sunday on, with the days around it."""
    return _SUNDAY_FIRST.monthdatescalendar(first.year, first.month)


def words(first: date) -> str:
    """「令和6年7月」."""
    text = format_date(first)
    return text[: text.index("月") + 1]


def before(first: date) -> str:
    """The month before, as an address has it."""
    return f"{first - timedelta(days=1):%Y-%m}"


def after(first: date) -> str:
    """The month after it."""
    return f"{first + timedelta(days=31):%Y-%m}"
