"""Converts a spreadsheet's numbers and dates to the text that a person would enter for them."""

from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

LONGEST_FORMAT = 255  # Excel's limit on the length of a number format


def number_text(value: int | float) -> str:
    """Format a number without an exponent, a float to Excel's 15 significant digits: 5.0 gives "5"."""
    return str(value) if isinstance(value, int) else f"{Decimal(format(value, '.15g')):f}"


def moment_text(value: Any) -> str:
    """Format a date or time in ISO style (2022-03-31), leaving out a datetime's time if it is midnight.

    Any other value, such as a formula object, gives its own text.
    """
    if isinstance(value, datetime):
        return value.date().isoformat() if value.time() == time() else value.isoformat(" ", "minutes")
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, time):
        return value.isoformat("minutes")
    return str(getattr(value, "text", value))
