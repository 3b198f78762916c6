"""A spreadsheet's numbers and dates as the text that a person would type for them."""

import re
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

LONGEST_FORMAT = 255  # as Excel has it
_ZEROS = re.compile(f"0{{1,{LONGEST_FORMAT}}}")


def number_text(value: int | float, number_format: str | None = "") -> str:
    """5 for 5.0, 0102 for 102 shown with zeros; no exponent, and the fifteen digits that Excel shows."""
    shown = str(value) if isinstance(value, int) else f"{Decimal(format(value, '.15g')):f}"
    return shown.zfill(len(number_format)) if number_format and _ZEROS.fullmatch(number_format) else shown


def moment_text(value: Any) -> str:
    """A date as 2022-03-31, with its time when it has one; what is no date (a formula's object) by its own text."""
    if isinstance(value, datetime):
        return value.date().isoformat() if value.time() == time() else value.isoformat(" ", "minutes")
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, time):
        return value.isoformat("minutes")
    return str(getattr(value, "text", value))
