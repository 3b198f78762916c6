"""Parses a meeting's date and times from text such as 平成25年1月17日（木）午前10時から12時05分まで."""

import re
import unicodedata
from datetime import date, time

from councils.minutes.importing.datatypes import ImportIssue, Severity, kanji_numerals_to_digits
from councils.minutes.importing.line_roles import LineRole
from nerima_core.common import wareki
from nerima_core.common.values.dates import TIME, date_of

_DAY = re.compile(
    r"(?P<day>(?:令和|平成|昭和|[RHS])?\s*(?:(?:\d+|元)\s*(?:\([^()]*\))?\s*年\s*(?:\([^()]*\))?\s*\d+\s*月\s*\d+\s*日"
    r"|\d+[./-]\d+[./-]\d+))\s*(?:\(?(?P<weekday>[月火水木金土日])(?:曜日?)?\)?)?"
)
_CLOCK = re.compile(r"(午[前後]|[AP]M)?\s*(\d{1,2})\s*(?:時(?!間)\s*(?:(\d{1,2})\s*分?|(半))?|:(\d\d))|正午")
_WEEKDAYS = "月火水木金土日"
_NOON = 12
_EXAMPLE = "「令和5年7月18日 午前10時から正午まで」のように入力してください。"


def _plain(words: str) -> str:
    return kanji_numerals_to_digits(unicodedata.normalize("NFKC", words[:300]))


def begins_with_day(words: str) -> bool:
    """Return whether the text starts with a full date, including the year."""
    return bool(_DAY.match(_plain(words).lstrip("(")))


def has_day(words: str) -> bool:
    """Return whether the text contains a full date, including the year."""
    return bool(_DAY.search(_plain(words)))


def has_time(words: str) -> bool:
    """Return whether the text contains a time of day."""
    return bool(TIME.search(_plain(words)) and _CLOCK.search(_plain(words)))


def read_when(words: str, line: int, doubts: list[ImportIssue]) -> tuple[date | None, time | None, time | None]:
    """Parse a meeting's (date, start time, end time) from text, and add any issues to `doubts`.

    A missing time is None. Both times are None if either is invalid or they are out of order, and all three values are
    None if the date cannot be parsed.
    """

    def ask(question: str, weight: Severity) -> None:
        doubts.append(ImportIssue(line, words, question, weight, column=LineRole.DATE.label))

    days = list(_DAY.finditer(_plain(words)))
    try:
        day = _day(days[0]["day"] if days else "")
    except ValueError as refusal:
        ask(f"開催日を読み取れません。{refusal}日時の行を指定するか、{_EXAMPLE}", Severity.MISSING)
        return None, None, None
    if len({"".join(one["day"].split()) for one in days}) > 1:
        ask("日付が複数あります。最初の日を開催日としました。", Severity.RISKY)
    if days[0]["weekday"] not in (None, weekday := _WEEKDAYS[day.weekday()]):
        ask(f"曜日が合いません（{weekday}曜日です）。", Severity.OPEN)
    clocks = list(_CLOCK.finditer(days[0].string, days[0].end()))
    times = [_clock(clock) for clock in clocks[:2]]
    starts_at, ends_at = [*times, None, None][:2]
    # In 「午後1時30分から3時05分まで」, the end time omits "p.m.".
    if starts_at and ends_at and ends_at < starts_at and ends_at.hour < _NOON and not clocks[1][1]:
        later = ends_at.replace(hour=ends_at.hour + _NOON)
        ends_at = later if later.hour - starts_at.hour < 9 else ends_at
    if None in times or (starts_at and ends_at and ends_at <= starts_at):
        ask("開会と閉会の時刻を読み取れません。時刻は不明とします。", Severity.RISKY)
        return day, None, None
    is_odd = len(clocks) > 2 or bool(starts_at and starts_at.hour < 7)
    if is_odd or len(clocks) < 2:
        read = ["不明" if at is None else f"{at:%H:%M}" for at in (starts_at, ends_at)]
        ask(f"開会を{read[0]}、閉会を{read[1]}として読みました。", Severity.RISKY if is_odd else Severity.NOTE)
    return day, starts_at, ends_at


def _day(words: str) -> date:
    words = re.sub(r"\([^()]*\)|\s", "", words)
    if len(wareki.readings_without_era(words)) > 1:
        raise ValueError("元号がありません。")
    if not words or (day := date_of(words).start) is None:
        raise ValueError("")
    return day


def _clock(found: re.Match[str]) -> time | None:
    half, hours, minutes, is_half, after_colon = found.groups()
    hour = _NOON if hours is None else int(hours)
    hour += _NOON if half in ("午後", "PM") and hour < _NOON else 0
    minute = 30 if is_half else int(minutes or after_colon or 0)
    return time(hour, minute) if hour < 24 and minute < 60 else None
