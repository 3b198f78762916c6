"""Reads the period that a list of register changes covers from its query string."""

from datetime import date, timedelta
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.http import QueryDict

from nerima_core.common import fiscal_year
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import FIRST_DAY, format_date

YEAR = "year"
FIRST = "from"
LAST = "to"
BY_DAYS = "days"  # the value of `year` that asks for two dates


class Period(NamedTuple):
    """A span of days that includes both ends."""

    first: date
    last: date

    def __str__(self) -> str:
        return f"{format_date(self.first)}から{format_date(self.last)}まで"

    @property
    def eve(self) -> date:
        """The day before the period, on which its opening count is taken."""
        return self.first - timedelta(days=1)

    def has(self, day: date | None) -> bool:
        return day is not None and self.first <= day <= self.last


def period_of_year(year: int, today: date) -> Period:
    """Return the days of the fiscal year. The current year ends today."""
    last = today if year == fiscal_year.of(today) else fiscal_year.last_day(year)
    return Period(fiscal_year.first_day(year), last)


def requested_period(query: QueryDict, today: date) -> Period:
    """Return the fiscal year `year`, or else the days `from` and `to`. Raises ValidationError.

    A missing `to` is today, and a missing `from` is the first day of the fiscal year of `to`.
    """
    year = query.get(YEAR, "")
    if year not in ("", BY_DAYS):
        if not (len(year) == 4 and year.isdecimal() and FIRST_DAY.year <= int(year) < date.max.year - 1):
            raise ValidationError("年度を選択し直してください。")
        return period_of_year(int(year), today)
    field = WholeDateField(required=False)
    last = field.clean(query.get(LAST, "")) or today
    first = field.clean(query.get(FIRST, "")) or max(fiscal_year.first_day(fiscal_year.of(last)), FIRST_DAY)
    if last < first:
        raise ValidationError("期間の末日は、初日以後の日にしてください。")
    return Period(first, last)
