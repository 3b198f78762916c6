"""経緯の読み取り: 「日付 時刻 内容」, a line each, as one types them or pastes them from a table.

R3.11.30 午後4時40分 保護者から連絡
12/1 全校に通知            (the year that is nearest to the incident)
午前10時　会議          (without a date: the day of the line above)

Blanks, full-width blanks and tabs part the three. What is no date or no time is text; nothing of a line is lost.
"""

import re
import unicodedata
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import NamedTuple

from django.utils import timezone

from incidents.timeline.missing_years import parse_near
from nerima_core.common.values.dates import CLOCK
from nerima_core.common.wareki import BLANK, DateTextError, PartialDate, parse

_ERA = r"(?:令和|平成|昭和|[令平昭RHSrhsＲＨＳ])"
_IN_MONTH = r"\s?\d{1,2}\s?月(?:\s?\d{1,2}\s?日|末日?|[初上中下]旬)?"
_MARK = r"[./．／-]"
_DATE = re.compile(
    r"[【〔\[]?(?:"
    rf"(?:{_ERA}\s?)?(?:元|\d{{1,4}})\s?年(?:[（(][^（）()]{{2,8}}年[）)])?(?:度|{_IN_MONTH})?"
    rf"|\d{{1,2}}月(?:\s?\d{{1,2}}日|末日?|[初上中下]旬)?|\d{{1,2}}日"
    rf"|{_ERA}?(?:元|\d{{1,4}}){_MARK}\d{{1,2}}(?:{_MARK}\d{{1,2}})?"
    rf"|{_ERA}\d{{6}}|\d{{8}}"
    r")[】〕\]]?(?:[（(][月火水木金土日](?:曜日?)?[)）])?(?:頃|ごろ|予定)?"
)
_TWO_FIGURES = re.compile(r"(\d{1,2})[./](\d{1,2})(?![./\d])")
_UNTIL = re.compile(rf"\s?[〜～~]\s?{_DATE.pattern}")
_TIME = re.compile(rf"{CLOCK}(?:\s?(?:から|〜|～|~|－|-)\s?(?:{CLOCK}|翌[日朝])?(?:まで)?)?")
_HOURS = re.compile(r"(\d{1,2})\s?[時:]\s?(\d{1,2})?")
LONGEST_TIME = 40  # as TimelineEvent.time
LONGEST_TEXT = 2_000
_Parser = Callable[[str, PartialDate], PartialDate]


class Line(NamedTuple):
    """経緯の一行 as read: its day (that of the line above where none was written), its time, what happened."""

    day: PartialDate
    time: str
    text: str


@dataclass(frozen=True)
class Told:
    """読み取ったもの: the lines in the order typed, what is wrong, and where the day may be meant otherwise."""

    lines: Sequence[Line]
    faults: Sequence[str]
    doubts: Sequence[str]


def read(text: str, after: PartialDate = BLANK, *, since: PartialDate = BLANK, today: date | None = None) -> Told:
    """The lines of `text`. `after` is the day that was told last, and `since` the incident's 発生日."""
    reader = _Reader(after, partial(parse_near, since=since, today=today or timezone.localdate()))
    for number, typed in enumerate(text.splitlines(), start=1):
        if typed.strip():
            reader.take(number, typed.strip())
    reader.end()
    return Told(reader.lines, reader.faults, reader.doubts)


def starts_with_date(line: str, after: PartialDate) -> bool:
    """Also with one that does not exist."""
    try:
        return _dated(line, after, parse)[0] is not None
    except DateTextError:
        return True


class _Reader:
    """Line by line: the day that holds, and the line of a date that still waits for its text."""

    def __init__(self, after: PartialDate, parser: _Parser) -> None:
        self._parser = parser
        self.lines: list[Line] = []
        self.faults: list[str] = []
        self.doubts: list[str] = []
        self._day, self._is_dated, self._waiting = after, False, 0

    def take(self, number: int, typed: str) -> None:
        """One line that is not empty."""
        try:
            found, rest = _dated(typed, self._day, self._parser)
        except DateTextError as fault:
            self.faults.append(f"{number}行目：{fault}")
            return
        if found is not None:
            self._begin(number, found)
        if rest:
            self._tell(number, rest)

    def end(self) -> None:
        """After the last line, and before each date."""
        if self._waiting:
            self.faults.append(f"{self._waiting}行目：日付の後に、内容がありません。")

    def _begin(self, number: int, day: PartialDate) -> None:
        self.end()
        if self._is_dated and _goes_back(self._day, day):
            words = f"{number}行目（{day.display()}）は、上の行（{self._day.display()}）より前の日です。"
            self.doubts.append(words)
        self._day, self._is_dated, self._waiting = day, True, number

    def _tell(self, number: int, rest: str) -> None:
        time, told = _timed(rest)
        self._waiting = 0
        if fault := _fault(number, self._is_dated, time, told):
            self.faults.append(fault)
        self.lines.append(Line(self._day, time, told))


def _fault(number: int, is_dated: bool, time: str, told: str) -> str:
    if not is_dated:
        return f"{number}行目：最初の行は、日付から入力してください。例：R3.11.30 午後4時40分 保護者から連絡"
    if not is_time(time):
        return f"{number}行目：「{time}」という時刻はありません。"
    if not told:
        return f"{number}行目：時刻の後に、内容がありません。"
    if len(told) > LONGEST_TEXT:
        return f"{number}行目：内容は{LONGEST_TEXT:,}文字以内で入力してください。"
    return ""


def is_time(time: str) -> bool:
    """Whether every clock time in the words is one of a day: 24時 is, 25:99 is not."""
    clocks = _HOURS.findall(unicodedata.normalize("NFKC", time))
    return all(int(hour) <= 24 and int(minute or 0) <= 59 for hour, minute in clocks)


def _goes_back(before: PartialDate, day: PartialDate) -> bool:
    return bool(before.start and day.end and day.end < before.start)


def _dated(line: str, after: PartialDate, parser: _Parser) -> tuple[PartialDate | None, str]:
    """The date at the beginning of a line and what follows; (None, the line) where none stands there."""
    match = _DATE.match(line)
    if match is None:
        return None, line
    rest = line[match.end() :]
    until = _UNTIL.match(rest)
    if until and _ends(rest[until.end() :]):  # a line has one day, so its text keeps the period
        rest = line
    elif not (match[0][-1] in "）)】〕]" or _ends(rest)):
        return None, line
    written = match[0]
    figures = unicodedata.normalize("NFKC", written)
    # 12/1: in a course of events a month and a day, never a year and a month.
    meant = _TWO_FIGURES.sub(r"\1月\2日", figures) if _TWO_FIGURES.match(figures) else written
    return _by_itself(parser(meant, after)), rest.strip()


def _by_itself(day: PartialDate) -> PartialDate:
    """The day in a spelling that needs no line above it: 「8月」 of 令和2年 is kept as 令和2年8月."""
    try:
        alone = parse(day.text)
    except DateTextError:
        alone = BLANK
    return day if alone.start == day.start else replace(day, text=day.told())


def _ends(rest: str) -> bool:
    """Whether a date may end here: 「3年生の保護者」 begins with no year, 「8月分の通知」 with no month."""
    return not rest or rest[0].isspace() or rest[0] in "、，," or _TIME.match(rest) is not None


def _timed(rest: str) -> tuple[str, str]:
    """The time at the beginning, as written, and the text; no time where something else follows it at once."""
    rest = rest.lstrip("、，, 　\t")
    match = _TIME.match(rest)
    after = rest[match.end() :] if match else ""
    if match is None or (after and not after[0].isspace()) or len(match[0]) > LONGEST_TIME:
        return "", rest
    return match[0], after.strip()
