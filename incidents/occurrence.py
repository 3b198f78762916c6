"""発生日: a date, a range (令和3年5月～6月), or 不明, each kept as one PartialDate.

A range has the first day of its start and the last day of its end. An unknown date has the days of the fiscal year in
which the incident is counted, or none, so that every query by year or period treats it like any other.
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
    """The date of a text. One that names no year (5月14日) is in the fiscal `year`, or `around` a day.

    ValueError in Japanese.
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
    # The text must say its year by itself when it is read again.
    if year is not None or (around and first.text.rstrip("月日") not in folded(text)):
        text = f"{dates.plain_text(first)}～{dates.plain_text(last)}"
    return PartialDate(first.start, last.end, first.precision, text)


def unknown_in(year: int, text: str = "") -> PartialDate:
    """An unknown date that counts in a fiscal year."""
    days = fiscal_year.first_day(year), fiscal_year.last_day(year)
    return PartialDate(*days, Precision.FISCAL_YEAR, text or f"{UNKNOWN}（{fiscal_year.label(year)}）")


def counted_from(day: PartialDate, found_on: PartialDate) -> PartialDate:
    """`day`, or for a plain 「不明」 that of the fiscal year in which the incident was found."""
    year = year_of(found_on)
    return unknown_in(year, UNKNOWN) if day.text == UNKNOWN and year else day


def is_unknown(day: PartialDate) -> bool:
    """Whether the date says 不明, with a fiscal year or without."""
    return _UNKNOWN.fullmatch(folded(day.text)) is not None


def is_after(day: PartialDate, today: date) -> bool:
    """Whether the date, or the end of its range, has not begun by `today`."""
    last = (ends_of(day) or [day])[-1]
    return last.start is not None and last.start > today


def holds(outer: PartialDate, inner: PartialDate) -> bool:
    """Whether `inner` says the same as `outer`, or more exactly: a day within a month."""
    if outer.start is None or outer.end is None or inner.start is None or inner.end is None:
        return outer.is_blank and is_unknown(outer) and is_unknown(inner)
    return outer.start <= inner.start and inner.end <= outer.end


def overlap(one: PartialDate, other: PartialDate) -> bool:
    """Whether one of the dates holds the other."""
    return holds(one, other) or holds(other, one)


def year_of(day: PartialDate) -> int | None:
    """The fiscal year in which an incident of that date is counted."""
    return fiscal_year.of_span(day.start, day.end) if day.start else None


def ends_of(day: PartialDate) -> tuple[PartialDate, PartialDate] | None:
    """Both ends of a range; None for any other date."""
    period = dates.read_period(folded(day.text)) if day and not is_unknown(day) else None
    return period.value if period else None


def display(day: PartialDate) -> str:
    """What was understood, as `PartialDate.display`."""
    if is_unknown(day):
        year = year_of(day)
        return unknown_in(year).text if year else UNKNOWN
    return "～".join(end.display() for end in ends_of(day) or [day])


def told(day: PartialDate) -> str:
    """Return `display` with the ごろ of each end."""
    return display(day) if is_unknown(day) else "～".join(end.told() for end in ends_of(day) or [day])


def month_words(day: date) -> str:
    """「令和3年5月」."""
    return format_date(day).partition("月")[0] + "月"
