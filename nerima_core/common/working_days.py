"""開庁日: the days on which public offices are closed, and the next one on which they are not.

行政機関の休日に関する法律第1条第1項: Saturdays and Sundays, the public holidays (jpholiday), December 29 to January 3.
"""

from datetime import date, timedelta

import jpholiday

_SATURDAY = 5


def is_closed(day: date) -> bool:
    """休日: whether public offices are closed on `day`."""
    return day.weekday() >= _SATURDAY or _is_year_end(day) or jpholiday.is_holiday(day)


def holiday_name(day: date) -> str:
    """Why `day` is closed whatever its weekday: 「元日」, 「年末年始」; else empty."""
    return jpholiday.is_holiday_name(day) or ("年末年始" if _is_year_end(day) else "")


def is_closed_for_year_end_only(day: date) -> bool:
    """Whether `day` would be open but for 年末年始, which a 休日条例 may set otherwise."""
    return _is_year_end(day) and day.weekday() < _SATURDAY and not jpholiday.is_holiday(day)


def _is_year_end(day: date) -> bool:
    return (day.month, day.day) >= (12, 29) or (day.month, day.day) <= (1, 3)


def working_day_on_or_after(day: date) -> date:
    """`day` itself where the offices are open, else the next day on which they are."""
    while is_closed(day):
        day += timedelta(days=1)
    return day
