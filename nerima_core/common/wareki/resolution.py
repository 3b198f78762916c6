"""Turns the parts of a date text into a first and a last day, and rejects dates that do not exist."""

from calendar import monthrange
from dataclasses import dataclass, replace
from datetime import date

from django.utils import timezone

from nerima_core.common.wareki.eras import ERAS, FIRST_DAY, NEWEST, WEEKDAYS, Era, era_of, fiscal_year_days, year_text
from nerima_core.common.wareki.errors import (
    DateTextError,
    NoSuchDayError,
    UnreadableError,
    YearMissingError,
)
from nerima_core.common.wareki.formats import format_date
from nerima_core.common.wareki.parser import Parts
from nerima_core.common.wareki.partial import PartialDate, Precision

_BEFORE = "明治5年（1872年）までの日付は旧暦のため、扱えません。明治6年1月1日からの日付を入力してください。"
LAST_YEAR = 2999  # keeps every era year to at most three digits
_LOOKS_WESTERN = 1000  # a four-digit era year (令和2022年) is a western year written after an era
_THIRDS = {"初旬": (1, 10), "上旬": (1, 10), "中旬": (11, 20), "下旬": (21, 31)}


@dataclass(frozen=True)
class Span:
    """A range of days, both ends inclusive, with the precision in which the date was given."""

    start: date
    end: date
    precision: Precision


def resolve(parts: Parts, after: date | None) -> Span:
    """Return the range of days that a date's `parts` denote. Raises DateTextError, which says what is wrong.

    `after` supplies any era, year or month that the text omits.
    """
    parts = _with_era(parts, after)
    western = _western_year(parts, after)
    span = _span(parts, western, after)
    if span.start < FIRST_DAY:
        raise DateTextError(_BEFORE)
    if parts.era:
        span = _within_era(span, parts.era, parts)
    _check_weekday(span, parts)
    return span


def _with_era(parts: Parts, after: date | None) -> Parts:
    """Return `parts` with an omitted era filled in: the era of `after`, or else the newest.

    Texts that omit the era include 4.6.1, 【3年5月】 and ２４年度.
    """
    if parts.year is None or parts.era or parts.western:
        return parts
    return replace(parts, era=era_of(after) if after and after >= FIRST_DAY else NEWEST)


def _western_year(parts: Parts, after: date | None) -> int:
    if parts.era and parts.year is not None:
        return _western_of_era(parts, parts.era, parts.year)
    if parts.western is not None:
        return parts.western
    if after is None:
        day = f"{parts.day}日" if parts.day else ""
        written = (f"{parts.month}月" if parts.month else "") + (parts.part or day)
        raise YearMissingError(
            f"「{written}」には年がありません。{_example(parts, written)} のように、年から入力してください。"
        )
    return after.year


def _example(parts: Parts, written: str) -> str:
    """Complete `written` with the current year, and month if it has none, as an example for an error message.

    The current date is used because users copy the example as it is.
    """
    today = timezone.localdate()
    month = "" if parts.month else f"{today.month}月"
    return f"{format_date(today).partition('年')[0]}年{month}{written}"


def _western_of_era(parts: Parts, era: Era, year: int) -> int:
    if year == 0:
        raise DateTextError(f"{era.name}0年という年はありません。{era.name}は元年からです。")
    if year >= _LOOKS_WESTERN:
        raise DateTextError(f"{era.name}{year}年という年はありません。西暦ならば{year}年と入力してください。")
    western = era.western(year)
    if parts.western not in (None, western):
        right = f"{parts.western}年は{_names_of_year(parts.western)}です。" if parts.western >= FIRST_DAY.year else ""
        raise DateTextError(f"{parts.western}年と{era.name}{year_text(year)}年は同じ年ではありません。{right}")
    return western


def _names_of_year(western: int) -> str:
    """Return a western year's era names as text: 平成31年または令和元年 for 2019, 令和3年 for 2021."""
    eras = [era for era in ERAS if era.first.year <= western <= era.last.year]
    return "または".join(f"{era.name}{year_text(era.year_of(western))}年" for era in eras)


def _span(parts: Parts, western: int, after: date | None) -> Span:
    if western < FIRST_DAY.year - 1:
        raise DateTextError(_BEFORE)
    if western > LAST_YEAR:
        raise NoSuchDayError(f"西暦{LAST_YEAR + 1}年からの日付は扱えません。")
    if parts.fiscal:
        return Span(*fiscal_year_days(western), Precision.FISCAL_YEAR)
    if parts.month is None and parts.day is None:
        return Span(date(western, 1, 1), date(western, 12, 31), Precision.YEAR)
    if parts.month is not None:
        return _span_in_month(parts, western, parts.month)
    if after is None or parts.western or parts.year is not None:
        example = _example(parts, f"{parts.day}日")
        raise YearMissingError(f"「{parts.day}日」には月がありません。{example} のように、年から入力してください。")
    return _span_in_month(parts, western, after.month)


def _span_in_month(parts: Parts, western: int, month: int) -> Span:
    if not 1 <= month <= 12:
        raise NoSuchDayError(f"{month}月という月はありません。")
    last = monthrange(western, month)[1]
    if parts.day is not None:
        if not 1 <= parts.day <= last:
            raise NoSuchDayError(f"{_written_year(parts, western)}{month}月{parts.day}日という日はありません。")
        day = date(western, month, parts.day)
        return Span(day, day, Precision.DAY)
    if parts.part in _THIRDS:
        first, final = _THIRDS[parts.part]
        return Span(date(western, month, first), date(western, month, min(final, last)), Precision.THIRD)
    if parts.part:  # 末, 末日: the last day itself (3月末現在 = March 31)
        return Span(date(western, month, last), date(western, month, last), Precision.MONTH_END)
    return Span(date(western, month, 1), date(western, month, last), Precision.MONTH)


def _written_year(parts: Parts, western: int) -> str:
    return f"{parts.era.name}{year_text(parts.year)}年" if parts.era and parts.year else f"{western}年"


def _within_era(span: Span, era: Era, parts: Parts) -> Span:
    """Clip the span to the days of `era`: 令和元年 begins on May 1, and 昭和64年1月 ends on the 7th.

    A fiscal year (年度) is not clipped: 令和元年度 begins on April 1, which is in 平成31年. If no day lies in the era,
    raises DateTextError with the date as written in the correct era.
    """
    if span.end < era.first or span.start > era.last:
        raise _outside_era_error(span, era, parts)
    if span.precision == Precision.FISCAL_YEAR:
        return span
    return replace(span, start=max(span.start, era.first), end=min(span.end, era.last))


def _outside_era_error(span: Span, era: Era, parts: Parts) -> DateTextError:
    offer = _in_correct_era(span)
    typed = _written_year(parts, span.start.year) + offer.partition("年")[2]
    if span.start > era.last:
        border = f"{era.name}は{format_date(era.last).removeprefix(era.name)}までです。"
    else:
        border = f"{era.name}は{format_date(era.first).removeprefix(era.name)}からです。"
    return DateTextError(f"{border}{typed}は{offer}です。")


def _in_correct_era(span: Span) -> str:
    """Format the span in full in its correct era, as a suggestion: 令和2年5月1日, 令和元年5月, 令和2年度."""
    if span.precision == Precision.DAY:
        return format_date(span.start)
    return PartialDate(span.start, span.end, span.precision, "").display()


def _check_weekday(span: Span, parts: Parts) -> None:
    if parts.weekday is None:
        return
    if span.precision != Precision.DAY:
        raise UnreadableError("曜日は、日まで入力した日付にのみ付けてください。")
    right = WEEKDAYS[span.start.weekday()]
    if parts.weekday != right:
        raise DateTextError(f"{format_date(span.start)}は{right}曜日です（{parts.weekday}曜日と書かれています）。")
