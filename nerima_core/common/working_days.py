"""The working days (開庁日) and closed days of public offices.

Under 行政機関の休日に関する法律第1条第1項, offices are closed on Saturdays, Sundays, public holidays (from jpholiday),
and December 29 to January 3.
"""

from datetime import date, timedelta

import jpholiday

_SATURDAY = 5


def is_closed(day: date) -> bool:
    """Return whether public offices are closed on `day`: a weekend, a public holiday or the year-end break."""
    return day.weekday() >= _SATURDAY or _is_year_end(day) or jpholiday.is_holiday(day)


def holiday_name(day: date) -> str:
    """Return the name of the public holiday or year-end break on `day`, such as 「元日」 or
    「年末年始」; otherwise "".
    """
    return jpholiday.is_holiday_name(day) or ("年末年始" if _is_year_end(day) else "")


def is_closed_for_year_end_only(day: date) -> bool:
    """Return whether `day` is closed only because of the year-end break, which a local ordinance may
    define otherwise.
    """
    return _is_year_end(day) and day.weekday() < _SATURDAY and not jpholiday.is_holiday(day)


def _is_year_end(day: date) -> bool:
    return (day.month, day.day) >= (12, 29) or (day.month, day.day) <= (1, 3)


def working_day_on_or_after(day: date) -> date:
    """Return `day` if public offices are open then, else the next working day."""
    while is_closed(day):
        day += timedelta(days=1)
    return day
