"""The Japanese fiscal year (年度): April 1 to March 31, numbered by the calendar year in which it begins."""

from datetime import date

from nerima_core.common.wareki.eras import era_of_fiscal_year, fiscal_year_days, year_text


def of(day: date) -> int:
    """Return the fiscal year that contains `day`: 2021 for 2022-03-31."""
    return day.year if day.month >= 4 else day.year - 1


def of_span(first: date, last: date | None) -> int:
    """Return the fiscal year of an event that happened between `first` and `last` (None if the end is unknown).

    This is normally the fiscal year of `first`. An event known only by its calendar year, such as 令和3年, belongs to
    the fiscal year of the same name, which contains most of its days.
    """
    is_year = last is not None and first.month < 4 and (last.year, last.month, last.day) == (first.year, 12, 31)
    return first.year if is_year else of(first)


def first_day(year: int) -> date:
    """Return April 1, the first day of the fiscal year."""
    return fiscal_year_days(year)[0]


def last_day(year: int) -> date:
    """Return March 31, the last day of the fiscal year: 2022-03-31 for 2021."""
    return fiscal_year_days(year)[1]


def kept_until(finished: date, years: int) -> int:
    """Return the fiscal year by whose April 1 a retention period (保存年限) of `years` has expired.

    The period starts on the April 1 after `finished`.
    """
    return of(finished) + 1 + years


def label(year: int) -> str:
    """Return the Japanese name of a fiscal year: 令和3年度 for 2021, 令和元年度 for 2019.

    The era is that of December 31 of `year`, so 1988 is 昭和63年度, although 平成 began before that fiscal year ended.
    """
    era = era_of_fiscal_year(year)
    return f"{era.name}{year_text(era.year_of(year))}年度"
