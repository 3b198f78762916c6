"""Infers the year of a date that was entered without one, choosing the year nearest to the incident."""

import re
from contextlib import suppress
from datetime import date, timedelta

from nerima_core.common.wareki import DateTextError, PartialDate, parse
from nerima_core.common.wareki.parser import squeeze

_MONTH_FIRST = re.compile(r"\d{1,2}月")
_WEEKDAY = re.compile(r"\(.+\)")
# In an old incident, a date slightly before the previous entry's must not be moved to the following year.
_LONGEST_GAP = timedelta(days=275)


def parse_near(text: str, after: PartialDate, since: PartialDate, today: date) -> PartialDate:
    """Parse a timeline entry's date, inferring a missing year. Raises DateTextError.

    `after` is the previous entry's date, and `since` is the date on which the incident occurred.
    """
    above = after.start
    if above is None or not _MONTH_FIRST.match(squeeze(text)):
        return parse(text, after=above)
    first = min(since.start or above, above)
    last = max(above, min(today, above + _LONGEST_GAP))
    plain = _WEEKDAY.sub("", squeeze(text))  # a weekday is checked against the day; it never picks the year
    found = []
    for year in (above.year, above.year + 1, above.year - 1):
        with suppress(DateTextError):
            day = parse(plain, after=date(year, 1, 1))
            nearest = min(_distance(day, first, last), _distance(day, today, today))
            found.append((nearest, _distance(day, above, above), year))
    return parse(text, after=date(min(found)[-1], 1, 1) if found else above)


def _distance(day: PartialDate, first: date, last: date) -> int:
    """Return how many days `day` lies outside the period from `first` to `last`; 0 if it is inside."""
    return max(((day.start or last) - last).days, (first - (day.end or first)).days, 0)
