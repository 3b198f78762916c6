"""年度: the fiscal year, April 1 to March 31, named by the calendar year in which it begins."""

from datetime import date

from nerima_core.common.wareki.eras import era_of_fiscal_year, fiscal_year_days, year_text


def of(day: date) -> int:
    """The fiscal year of a day: 2021 for 2022-03-31."""
    return day.year if day.month >= 4 else day.year - 1


def of_span(first: date, last: date | None) -> int:
    """The fiscal year of what happened between two days (`last`: None where no end is known).

    What is known only as a calendar year, 令和3年, is of the 年度 of that name, in which most of its days lie.
    """
    is_year = last is not None and first.month < 4 and (last.year, last.month, last.day) == (first.year, 12, 31)
    return first.year if is_year else of(first)


def first_day(year: int) -> date:
    """April 1 of the fiscal year."""
    return fiscal_year_days(year)[0]


def last_day(year: int) -> date:
    """March 31 on which the fiscal year ends: 2022-03-31 for 2021."""
    return fiscal_year_days(year)[1]


def kept_until(finished: date, years: int) -> int:
    """保存年限: the fiscal year on whose April 1 it is over. The years count from the April 1 after `finished`."""
    return of(finished) + 1 + years


def label(year: int) -> str:
    """令和3年度 for 2021, 令和元年度 for 2019.

    Named by the era of the year's December 31, so that a year in which the era changes has the new name, but 昭和63年度
    does not turn into a 平成0年度. ValueError before 1873.
    """
    era = era_of_fiscal_year(year)
    return f"{era.name}{year_text(era.year_of(year))}年度"
