"""A spreadsheet's numbers and dates as the text that a person would type for them."""

from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

LONGEST_FORMAT = 255  # as Excel has it


def number_text(value: int | float) -> str:
    """5 for 5.0; no exponent, and the fifteen digits that Excel shows."""
    return str(value) if isinstance(value, int) else f"{Decimal(format(value, '.15g')):f}"


def moment_text(value: Any) -> str:
    """A date as 2022-03-31, with its time when it has one; what is no date (a formula's object) by its own text."""
    if isinstance(value, datetime):
        return value.date().isoformat() if value.time() == time() else value.isoformat(" ", "minutes")
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, time):
        return value.isoformat("minutes")
    return str(getattr(value, "text", value))
