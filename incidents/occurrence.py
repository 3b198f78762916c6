"""An incident's date of occurrence (発生日): a date, a range (令和3年5月～6月) or unknown (不明), as one PartialDate.

A range spans from the first day of its start to the last day of its end. An unknown date spans the fiscal year in which
the incident is counted, if there is one, so that queries by year or period treat it like any other date.
"""

import re
from dataclasses import replace
from datetime import date

from nerima_core.common import fiscal_year, wareki
from nerima_core.common.fields import MAX_TYPED
from nerima_core.common.values import dates
from nerima_core.common.values.counts import PENDING, folded
from nerima_core.common.values.dates import Around
from nerima_core.common.wareki import BLANK, PartialDate, Precision, format_date
from nerima_core.common.wareki.errors import UnreadableError

UNKNOWN = "不明"
_PENDING = "|".join(PENDING)
_UNKNOWN = re.compile(
    rf"(?:発生)?(?:日時?|時期|年月日?)?(?:不明|不詳|{_PENDING})(?:\((?:{_PENDING}|(?P<year>[^()]+?)(?:に?(?:発覚|判明))?)\))?"
)


def parse(text: str, year: int | None = None, *, around: Around | None = None) -> PartialDate:
    """Parse an incident's date of occurrence: a date, a range or "unknown" (不明).

    A date without a year (5月14日) is placed in the fiscal `year`, or near `around`. Raises ValueError with a Japanese
    message.
    """
    if len(text) > MAX_TYPED:
        raise ValueError(f"日付は{MAX_TYPED}文字以内で入力してください。")
    if unknown := _UNKNOWN.fullmatch(folded(text)):
        said = year_of(wareki.parse(unknown["year"])) if unknown["year"] else None
        return unknown_in(said, text) if said else replace(BLANK, text=UNKNOWN)
    around = around if year is None else Around.fiscal_year(year)
    period = dates.read_period(folded(text), around)
    if period is None:
        try:
            return dates.date_of(text, around)
        except UnreadableError as refusal:
            raise ValueError(f"{refusal}期間は「令和3年5月～7月」、不明な場合は「不明」と入力します。") from refusal
    first, last = period.value
    if first.start is None or last.end is None or last.end < first.start or period.unused:
        raise ValueError(
            f"「{text}」は期間として読めません。早い日を先に、「令和3年5月～6月」のように入力してください。"
        )
    # Rewrite the text to include the year, so that it can be parsed again on its own.
    if year is not None or (around and first.text.rstrip("月日") not in folded(text)):
        text = f"{dates.plain_text(first)}～{dates.plain_text(last)}"
    return PartialDate(first.start, last.end, first.precision, text)


def unknown_in(year: int, text: str = "") -> PartialDate:
    """Return a PartialDate for an unknown date that is counted in the given fiscal year."""
    days = fiscal_year.first_day(year), fiscal_year.last_day(year)
    return PartialDate(*days, Precision.FISCAL_YEAR, text or f"{UNKNOWN}（{fiscal_year.label(year)}）")


def counted_from(day: PartialDate, found_on: PartialDate) -> PartialDate:
    """Return `day`, or if it is just "unknown" (不明), an unknown date in the fiscal year of `found_on`."""
    year = year_of(found_on)
    return unknown_in(year, UNKNOWN) if day.text == UNKNOWN and year else day


def is_unknown(day: PartialDate) -> bool:
    """Return whether the date's text says "unknown" (不明), with or without a fiscal year."""
    return _UNKNOWN.fullmatch(folded(day.text)) is not None


def is_after(day: PartialDate, today: date) -> bool:
    """Return whether an incident's date, or for a range its end date, lies wholly after `today`."""
    last = (ends_of(day) or [day])[-1]
    return last.start is not None and last.start > today


def not_yet_message(day: PartialDate, today: date) -> str:
    return f"{day.text}は、本日（{format_date(today)}）より後です。"


def contains_date(outer: PartialDate, inner: PartialDate) -> bool:
    """Return whether the date `inner` equals `outer` or falls within it, like a day within a month."""
    if outer.start is None or outer.end is None or inner.start is None or inner.end is None:
        return outer.is_blank and is_unknown(outer) and is_unknown(inner)
    return outer.start <= inner.start and inner.end <= outer.end


def overlap(one: PartialDate, other: PartialDate) -> bool:
    """Return whether either date fully contains the other."""
    return contains_date(one, other) or contains_date(other, one)


def year_of(day: PartialDate) -> int | None:
    """Return the fiscal year in which an incident with this date is counted, or None if there is none."""
    return fiscal_year.of_span(day.start, day.end) if day.start else None


def ends_of(day: PartialDate) -> tuple[PartialDate, PartialDate] | None:
    """Return the start and end of a date range, or None if the date is not a range."""
    period = dates.read_period(folded(day.text)) if day and not is_unknown(day) else None
    return period.value if period else None


def display(day: PartialDate) -> str:
    """Format the date of occurrence like `PartialDate.display`, with support for ranges and unknown dates."""
    if is_unknown(day):
        year = year_of(day)
        return unknown_in(year).text if year else UNKNOWN
    return "～".join(end.display() for end in ends_of(day) or [day])


def display_approximate(day: PartialDate) -> str:
    """Format the date of occurrence like `display`, keeping the "around" (ごろ) of an approximate date or range end."""
    return display(day) if is_unknown(day) else "～".join(end.told() for end in ends_of(day) or [day])


def format_month(day: date) -> str:
    """Format the date's era year and month, as in 「令和3年5月」."""
    return format_date(day).partition("月")[0] + "月"
