"""発生日: a date, a range (令和3年5月～6月), or 不明, each kept as one PartialDate.

A range has the first day of its start and the last day of its end. An unknown date has the days of the fiscal year in
which the incident is counted, or none, so that every query by year or period treats it like any other.
"""

import re
import unicodedata
from dataclasses import replace
from datetime import date

from common import fiscal_year, wareki
from common.fields import MAX_TYPED
from common.wareki import BLANK, PartialDate, Precision
from common.wareki.errors import UnreadableError, YearMissingError

UNKNOWN = "不明"
_UNKNOWN = re.compile(r"(?:発生)?(?:日時?|時期|年月日?)?(?:不明|不詳)(?:\((?P<year>[^()]+?)(?:に?(?:発覚|判明))?\))?")
_RANGE = re.compile(r"(?P<first>.+?)(?:[~〜∼]|から)(?P<last>.+?)(?:まで)?(?:の間|にかけて)?")
_MONTH_AND_DAY = re.compile(r"([0-9]{1,2})[./]([0-9]{1,2})")
_DASH = re.compile("[-‐–—―−ー]")
_JANUARY_TO_MARCH = (1, 2, 3)


def parse(text: str, year: int | None = None) -> PartialDate:
    """The date of a text; `year` is the fiscal year of a text that names none (5月14日). ValueError in Japanese."""
    if len(text) > MAX_TYPED:
        raise ValueError(f"日付は{MAX_TYPED}文字以内で入力してください。")
    bare = _bare(text)
    if unknown := _UNKNOWN.fullmatch(bare):
        said = year_of(wareki.parse(unknown["year"])) if unknown["year"] else None
        return unknown_in(said, text) if said else replace(BLANK, text=UNKNOWN)
    ends = _ends(bare, year)
    if ends is None:
        try:
            return _date(text, year)
        except UnreadableError as refusal:
            raise ValueError(f"{refusal}期間は「令和3年5月～7月」、不明な場合は「不明」と入力します。") from refusal
    first, last = ends
    if first.start is None or last.end is None or last.end < first.start:
        raise ValueError(
            f"「{text}」は期間として読めません。早い日を先に、「令和3年5月～6月」のように入力してください。"
        )
    found = PartialDate(first.start, last.end, first.precision, text)
    # The text must say its year by itself when it is read again.
    return found if year is None else replace(found, text=f"{_plain(first)}～{_plain(last)}")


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
    return _UNKNOWN.fullmatch(_bare(day.text)) is not None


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
    return _ends(_bare(day.text), None) if day and not is_unknown(day) else None


def display(day: PartialDate) -> str:
    """What was understood, as `PartialDate.display`."""
    if is_unknown(day):
        year = year_of(day)
        return unknown_in(year).text if year else UNKNOWN
    return "～".join(end.display() for end in ends_of(day) or [day])


def _bare(text: str) -> str:
    return "".join(unicodedata.normalize("NFKC", text).split())


def _plain(day: PartialDate) -> str:
    return wareki.format_date(day.start) if day.start and day.precision == Precision.DAY else day.display()


def _date(text: str, year: int | None) -> PartialDate:
    try:
        return wareki.parse(text)
    except YearMissingError:
        if year is None or "月" not in text:
            raise
    month = re.match("[0-9]*", _bare(text))
    is_next = month is not None and int(month[0] or 0) in _JANUARY_TO_MARCH
    found = wareki.parse(text, after=fiscal_year.last_day(year) if is_next else fiscal_year.first_day(year))
    return replace(found, text=_plain(found) + found.qualifier)


def _ends(bare: str, year: int | None) -> tuple[PartialDate, PartialDate] | None:
    match = _RANGE.fullmatch(bare)
    if match:
        head, tail = match["first"], match["last"]
    elif len(parts := _DASH.split(bare)) == 2 and re.search("[./月]", parts[0]):  # 2021-05 is a month
        head, tail = parts
    else:
        return None
    if re.search("年[0-9]+$", head):  # 令和3年5～6月
        head += "月"
    elif re.search("月[0-9]+$", head):
        head += "日"
    first = _date(head, year)
    if tail.endswith("旬") and "月" not in tail and first.start:
        tail = f"{first.start.month}月{tail}"
    is_day = first.precision == Precision.DAY
    if tail.isdecimal() and len(tail) <= 2:
        tail += "日" if is_day else "月"
    elif is_day and (short := _MONTH_AND_DAY.fullmatch(tail)):
        tail = f"{short[1]}月{short[2]}日"
    return first, _last(tail, first)


def _last(text: str, first: PartialDate) -> PartialDate:
    """The end of a range; 「12月～1月」 ends in the next year."""
    month = re.match("([0-9]{1,2})月", text)
    if first.start and month and int(month[1]) < first.start.month:
        return wareki.parse(text, after=first.start.replace(year=first.start.year + 1, day=1))
    return wareki.parse(text, after=first)
