"""Extracts dates and periods from text that also contains times, remarks or other words.

Parsing a single date is left to `common.wareki`.
"""

import re
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from nerima_core.common import fiscal_year, wareki
from nerima_core.common.text import DASHES, TILDES
from nerima_core.common.values import Read, join_unused
from nerima_core.common.values.counts import folded
from nerima_core.common.wareki import BLANK, DateTextError, PartialDate, Precision
from nerima_core.common.wareki.errors import AmbiguousError, NoSuchDayError, UnreadableError, YearMissingError

LONGEST = 200  # in characters; longer text is not split up
NO_END = frozenset({
    "継続", "継続中", "以降継続", "以後継続", "以降", "なし", "無", "無し", "未定", "定めなし", "期限なし", "無期限",
    "現在", "現在に至る", "当分の間",
})  # fmt: skip
_HALF = r"(?:午前|午後)"
CLOCK = (
    rf"(?:{_HALF}?\s?\d{{1,2}}(?:時(?!間)(?:\s?\d{{1,2}}分|半)?|[:：]\d{{2}}(?:[:：]\d\d(?:\.\d+)?)?(?:\s?[AP]M)?)"
    rf"|{_HALF}|正午|早朝|朝|昼|夕方|夜|深夜|未明)(?:頃|ごろ|過ぎ|すぎ|前|中)?"
)
TIME = re.compile(rf"{CLOCK}(?:\s?(?:から|[{TILDES}－-])\s?(?:{CLOCK}|翌[日朝])(?:まで)?)?")
_WEEKDAY = r"[月火水木金土日](?:曜日?)?(?:・?祝日?)?"
_YEAR = r"(?:令和|平成|昭和|[令平昭RHSＲＨＳ])?\s*(?:元|\d{1,4})\s*年?"
_TIME_BEHIND = re.compile(rf"(?:(?<=[日)）])[\s、の]*|(?<=\d)(?:T|\s+|(?={_HALF})))({TIME.pattern})")
_REMARK = re.compile(rf"(?<=.)(?:[（(](?!\s*(?:{_WEEKDAY}|{_YEAR}|[自至])\s*[)）])([^（()）]*)[)）]|(※.*))", re.S)
_MIDNIGHT = re.compile(r"0?0:00(?::00(?:\.0+)?)?")  # software writes a plain date with this time
_LABEL = r"[（(【]?(?:{})[)）】]?\s*[:：]?\s*"
_FROM, _TO = (_LABEL.format(words) for words in ("自|開始日?|始期", "(?<!に)至|終了日?(?=[\\s:：)）】])|終期"))
_BETWEEN = rf"\s*(?:(?:から|より)[\s、]*[{TILDES}]?|[{TILDES}→]|\s[{DASHES}]\s)\s*"
_ENDS = re.compile(rf"(?:{_FROM})?(?P<first>.*?)(?:(?:{_BETWEEN}|[\s、]*){_TO}|{_BETWEEN})(?P<last>.*)", re.S)
_ONE_END = re.compile(rf"{_FROM}(?P<first>.+)|(?P<last>.+(?:まで|迄))", re.S)
_UNTIL = re.compile(r"\s*(?:まで|迄)?(?:の間|にかけて)?。?\Z")
_DASH = re.compile(f"[{DASHES}]")
_MONTH_AND_DAY = re.compile(r"([0-9]{1,2})[./-]([0-9]{1,2})(\(.+\))?(?=\D*\Z)")
_LENGTH = re.compile(r"([0-9]{1,2})(?:年間|([かヶカケ箇]月)間?)")
_IN_FISCAL_YEAR = re.compile(r"(.+年度)の?([0-9]{1,2}月.*)")
_GOES_ON = re.compile(r"\D*(?:更新|継続|延長|まで)\D*")
_OVERDUE = 60  # a deadline that is being entered may be up to this many days in the past


class DateDirection(StrEnum):
    """Where a field's date is expected to lie relative to today, such as in the past. Today always qualifies."""

    PAST = "past"
    FUTURE = "future"
    DUE = "due"  # in the future, or overdue by up to `_OVERDUE` days
    EITHER = "either"


class Period(NamedTuple):
    """A period of two partial dates, both inclusive.

    An end that the source text omits is blank. Each date's text can be parsed on its own.
    """

    start: PartialDate
    end: PartialDate


class Around(NamedTuple):
    """A reference day for inferring the year of a date that has none.

    The year is chosen so that the date is nearest to `day`, in the direction `side`.
    """

    day: date
    side: DateDirection = DateDirection.EITHER

    @classmethod
    def fiscal_year(cls, year: int) -> Around:
        """Return a reference that places dates without a year in the given fiscal year (年度)."""
        return cls(fiscal_year.first_day(year), DateDirection.FUTURE)


@lru_cache(maxsize=1024)  # a file repeats the same few dates many times
def strip_time_and_remarks(text: str) -> Read[str]:
    """Strip times of day and remarks from a date or period text, and return them as `unused`.

    「R3.4.1 10:30（予定）」 gives R3.4.1. The time 0:00 is dropped without being reported. The text stays whole if it
    is longer than LONGEST, or if no number would be left.
    """
    unused: list[str] = []

    def take(found: re.Match[str]) -> str:
        unused.append("" if _MIDNIGHT.fullmatch(words := found[found.lastindex or 0]) else words)
        return ""

    left = _TIME_BEHIND.sub(take, _REMARK.sub(take, text.strip())).strip() if len(text) <= LONGEST else ""
    return Read(left, join_unused(*unused)) if re.search(r"\d|元", left) else Read(text.strip())


def read_date(text: str, around: Around | None = None, *, is_end: bool = False) -> Read[PartialDate]:
    """Parse one date from the text. Given a period, return its start, or its end if `is_end`.

    Raises DateTextError.
    """
    try:
        return Read(date_of(text, around))
    except UnreadableError:
        period = read_period(text, around)
        if period is None:
            words, unused = strip_time_and_remarks(text)
            return Read(date_of(words, around), unused)
        start, end = period.value
        if not (end if is_end else start):
            raise
        other = (start.text and f"{start}～") if is_end else (end.text and f"～{end}")
        return Read(end if is_end else start, join_unused(other, period.unused))


@lru_cache(maxsize=1024)
def read_period(text: str, around: Around | None = None) -> Read[Period] | None:
    """Parse a period, or return None if the text is not a period.

    Examples: 「R3.4.1～R4.3.31」「自…至…」「令和3年4月～9月」「H30.4.1から」. Two cells can be passed as one text with
    a line break between them. The end inherits any parts that it omits from the start. Raises DateTextError. The order
    of start and end is not checked.
    """
    words, unused = strip_time_and_remarks(text)
    ends = split_period(words)
    if ends is None:
        return None
    head, tail = ends[0].strip(), _UNTIL.sub("", ends[1]).strip()
    if re.search(r"年\s*\d+\Z", head):  # as in 令和3年5～6月
        head += "月"
    elif re.search(r"月\s*\d+\Z", head):
        head += "日"
    elif head.isdecimal() and len(head) <= 2 and tail.endswith("月"):
        head += "月"
    start = date_of(head, around)
    if start and (rest := open_end_note(ends[1])) is not None:
        return Read(Period(start, BLANK), join_unused(rest, unused))
    return Read(Period(start, parse_period_end(start, tail) if start else date_of(tail, around)), unused)


def open_end_note(text: str) -> str | None:
    """Recognize text that says a period has no end date; return None if the text may be an end date.

    Otherwise return "" for a plain "no end", or the text itself if it says more, such as 「毎年度更新」 (renewed
    yearly).
    """
    if len(text) > LONGEST:
        return None
    words = _UNTIL.sub("", text).strip()
    if words in NO_END or not wareki.squeeze(words).strip(f"令和平成年月日{DASHES}"):
        return ""
    return text.strip() if _GOES_ON.fullmatch(text) and not re.search("元|旬|末", text) else None


def split_period(text: str) -> tuple[str, str] | None:
    """Split a period's text into the texts of its start and end, either of which may be empty.

    Return None if the text is not a period.
    """
    if len(text) > LONGEST:
        return None
    if found := _ENDS.fullmatch(text) or _ONE_END.fullmatch(text):
        head, tail = found["first"] or "", found["last"] or ""
        if head or "\n" not in tail:
            return head, tail
    parts = _DASH.split(text)
    if len(parts) == 2 and re.search("[./．／月]|年度", parts[0]):  # 2021-05 is a month, not a period
        return parts[0], parts[1]
    lines = [line for line in text.split("\n") if line.strip()]
    # Two lines are a period only if each has a year: a single date that wraps in a narrow cell has just one.
    if len(lines) == 2 and all(re.search(r"年|\d[./．／-]\d+[./．／-]\d|\A\s*[RHSＲＨＳ]", line) for line in lines):
        return lines[0], lines[1]
    return None


def date_of(text: str, around: Around | None = None) -> PartialDate:
    """Parse a date like `wareki.parse`, inferring a missing year (「12/24」, 「12月24日」) from `around`.

    An inferred year is written into the result's text.
    """
    try:
        return wareki.parse(text)
    except (YearMissingError, AmbiguousError, UnreadableError) as refusal:
        words = folded(text)
        if within := _IN_FISCAL_YEAR.fullmatch(words):
            year = wareki.parse(within[1]).start or date.min
            return _with_nearest_year(within[2], Around(year, DateDirection.FUTURE))
        # 4.6 could also be a year and a month; 4/6 and 12.24 can only be a month and a day.
        if (two := _MONTH_AND_DAY.match(words)) and int(two[1]) <= 12 and ("/" in two[0] or int(two[2]) > 12):
            words = _MONTH_AND_DAY.sub(r"\1月\2日\3", words, count=1)
        if not re.match("[0-9]{1,2}月", words):
            raise
        try:
            return _with_nearest_year(words, around) if around else wareki.parse(words)
        except UnreadableError:
            raise refusal from None


def _with_nearest_year(words: str, around: Around) -> PartialDate:
    """Parse a date without a year, choosing the year that puts it nearest to `around`.

    A weekday in the text is checked against that date, but never changes the choice of year.
    """
    day, side = around
    if side == DateDirection.DUE:
        day -= timedelta(days=_OVERDUE)
    years = {DateDirection.PAST: (0, -1), DateDirection.EITHER: (-1, 1, 0)}.get(side, (0, 1))
    plain, found = re.sub(rf"\({_WEEKDAY}\)", "", words), []
    for year in (day.year + step for step in years):
        with suppress(NoSuchDayError):
            one = wareki.parse(plain, after=date(year, 1, 1))
            ahead, behind = ((one.start or day) - day).days, (day - (one.end or one.start or day)).days
            if side == DateDirection.EITHER or (ahead if side == DateDirection.PAST else behind) <= 0:
                found.append((max(ahead, behind), year))
    return _written_out(wareki.parse(words, after=date(min(found)[1] if found else day.year + years[-1], 1, 1)))


def parse_period_end(start: PartialDate, text: str) -> PartialDate:
    """Parse the end of a period, taking whatever the text omits from `start`.

    Examples: 「9月」, 「20日」, 「3/31」, 「翌年3月31日」, 「年度末」, a duration such as 「1年間」, or a complete
    date.
    """
    words, first = re.sub("^同[年月]", "", folded(text)), start.start
    if first is None:
        return wareki.parse(text)
    is_day = start.precision == Precision.DAY
    if words in ("年度末", "当該年度末", "同年度末", "度末"):
        return PartialDate.of(fiscal_year.last_day(fiscal_year.of_span(first, start.end)))
    if is_day and (length := _LENGTH.fullmatch(words)):
        years, month = divmod(first.month - 1 + int(length[1]) * (1 if length[2] else 12), 12)
        last = date(first.year + years, month + 1, 1) + timedelta(days=first.day - 2)
        # Civil Code (民法第143条第2項): if the last month has no corresponding day, the period ends with that month.
        return PartialDate.of(last - timedelta(days=last.day) if first.day > 1 and last.month != month + 1 else last)
    if re.fullmatch("[初上中下]旬|末日?", words):
        words = f"{first.month}月{words}"
    elif words.isdecimal() and len(words) <= 2:
        words += "日" if is_day else "月"
    elif is_day and _MONTH_AND_DAY.match(words):
        words = _MONTH_AND_DAY.sub(r"\1月\2日\3", words, count=1)
    elif re.fullmatch(r"[0-9]{1,2}\.[0-9]{1,2}", words):  # as in H30.4～31.3
        words = words.replace(".", "年") + "月"
    said = re.match("(翌年?)?([0-9]{1,2})月", words)
    if said and (said[1] or int(said[2]) < first.month):
        return _written_out(wareki.parse(words.removeprefix(said[1] or ""), after=date(first.year + 1, 1, 1)))
    with suppress(DateTextError):
        if not wareki.readings_without_era(text):
            return date_of(text)
    return _written_out(wareki.parse(words, after=first))


def plain_text(day: PartialDate) -> str:
    """Format a partial date in full Japanese era style, with its qualifier (such as ごろ).

    An exact day is written without its weekday.
    """
    words = wareki.format_date(day.start) if day.start and day.precision == Precision.DAY else day.display()
    return words + day.qualifier


def _written_out(day: PartialDate) -> PartialDate:
    return replace(day, text=plain_text(day))
