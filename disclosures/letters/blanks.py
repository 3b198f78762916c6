"""Find the fill-in blanks in a letter's text, and parse, validate and format the values entered for them.

A blank without a stored name is identified by the text around it.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from datetime import date, time, timedelta
from itertools import pairwise
from typing import NamedTuple

from django.core.exceptions import ValidationError

from disclosures.letters.named_blanks import NAMED, BlankKind
from nerima_core.common.formfields import ClockField, WholeDateField
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.placeholders import TO_FILL

FROM, UNTIL = "から", "まで"
HOUR = "時"
UNITS = {BlankKind.DAYS: "日", BlankKind.YEN: "円"}
HELP = {
    BlankKind.DAY: "年月日を入力します。",
    BlankKind.HOUR: "例：9、8:30、午後5時",
    BlankKind.DAYS: "例：3",
    BlankKind.YEN: "例：110",
}
_WHY_POSTAGE = "通知書の記載事項です（令第24条第1項）。窓口で交付するときは、請求しません。"
_NUMBERS = {
    BlankKind.DAYS: re.compile(r"([0-9]{1,3})(?:日間?)?"),
    BlankKind.YEN: re.compile(r"[¥\\]?([0-9]{1,7}|[0-9]{1,3},[0-9]{3})円?"),
}
_MONTH_DAY = re.compile(r"([0-9]{1,2})[月/.-][0-9]{1,2}(?:日|$|(?=\())")
# A date without a year that is less than this long before the letter's date is read as past, not as next year's.
_HALF_YEAR = timedelta(days=183)


class Blank(NamedTuple):
    """A fill-in blank in a letter's text.

    `name` is its caption in the line. `before` and `after` are the text on each side, up to the neighbouring blank.
    `key` is the name under which its value is stored, if any.
    """

    name: str
    before: str
    after: str
    key: str = ""

    @property
    def label(self) -> str:
        """The label of the blank's form field, e.g. 「開始時刻」 (start time) for the first blank of an opening-hours
        line.
        """
        if self.key:
            return NAMED[self.key].label
        end = "開始" if self.after.removeprefix(HOUR).startswith(FROM) else "終了"
        if self.kind == BlankKind.HOUR:
            return f"{end}時刻" if self.name == "時間" else f"{self.name}（{end}時刻）"
        if self.after.startswith((FROM, UNTIL)):
            return f"{self.name}（{end}{'日' if self.kind == BlankKind.DAY else ''}）"
        return f"{self.name}（円）" if self.kind == BlankKind.YEN else self.name

    @property
    def kind(self) -> BlankKind | None:
        """The kind of value that the blank takes (date, time, number of days or yen), or None for free text."""
        if self.key:
            return NAMED[self.key].kind
        if self.after.startswith((FROM, UNTIL)):
            return BlankKind.DAY if self.name.endswith(("日", "期間")) else None
        if self.after.startswith((HOUR + FROM, HOUR + UNTIL)):
            return BlankKind.HOUR
        return next((kind for kind, unit in UNITS.items() if self.after.startswith(unit)), None)

    @property
    def help_text(self) -> str:
        if self.key == "postage":
            return f"{HELP[BlankKind.YEN]}。{_WHY_POSTAGE}"
        return HELP[self.kind] if self.kind else ""


def blanks_of(text: str, heading: str = "", keys: Sequence[str] | None = None) -> list[Blank]:
    """Return the fill-in blanks of `text` in order.

    `heading` is the caption for blanks whose line has none. `keys` gives the stored name of each blank.
    """
    found = []
    for line in text.splitlines():
        name = heading
        for before, after in pairwise(line.split(TO_FILL)):
            if before.endswith("　"):
                name = re.split("[、。]", before)[-1].strip("・　") or name
            found.append(Blank(name, before, after))
    if keys is None:
        return found
    return [blank._replace(key=key) for blank, key in zip(found, keys, strict=True)]


def likely_name(blank: Blank) -> str:
    """Guess the placeholder name, such as "first_day", of a letter's unnamed blank from the text around it, or ""."""
    is_start = blank.after.removeprefix(HOUR).startswith(FROM)
    if blank.kind == BlankKind.DAY and "実施できる" in blank.name:
        return "first_day" if is_start else "last_day"
    if blank.kind == BlankKind.HOUR and blank.name.endswith("時間"):
        return "opens" if is_start else "closes"
    if blank.kind == BlankKind.DAYS and "準備に要する日数" in blank.before:
        return "preparation_days"
    if blank.kind == BlankKind.YEN and "送付に要する費用" in blank.before:
        return "postage"
    return ""


def read(
    text: str, typed: Sequence[str], paper_day: date, keys: Sequence[str] | None = None
) -> tuple[list[str], dict[int, str]]:
    """Validate the input for each blank of `text`, and format it as the letter prints it.

    Return the formatted values, and a dict from a blank's position to its error message.
    """
    blanks = blanks_of(text, keys=keys)
    texts = list(typed)
    errors = {}
    values: dict[int, str] = {}
    for place, (blank, given) in enumerate(zip(blanks, typed, strict=True)):
        if not (given and blank.kind):
            continue
        try:
            values[place] = non_past_value_of(blank.kind, given, paper_day, blank.before)
            texts[place] = format_value(blank.kind, values[place], blank.before)
        except ValidationError as refusal:
            errors[place] = "".join(refusal.messages)
    return texts, errors | dict(_range_errors(blanks, values))


def fill_blanks(text: str, values: Sequence[str], keys: Sequence[str] | None = None) -> str:
    """Return `text` with its blanks filled with `values`, as returned by `read`. An empty value leaves its blank."""
    first, *rest = text.split(TO_FILL)
    return first + "".join(
        value + _text_after(blank, part) if value else TO_FILL + part
        for blank, value, part in zip(blanks_of(text, keys=keys), values, rest, strict=True)
    )


def value_of(kind: BlankKind, typed: str, paper_day: date, before: str = "") -> str:
    """Parse the input for a blank into its stored form: an ISO date, an ISO time or digits. Raises ValidationError."""
    plain = "".join(unicodedata.normalize("NFKC", typed).split()).removesuffix(FROM).removesuffix(UNTIL)
    if kind == BlankKind.DAY:
        return _day(plain, paper_day).isoformat()
    if kind == BlankKind.HOUR:
        return _hour(plain, _half_of_day(before)).isoformat("minutes")
    return _number(plain, kind)


def non_past_value_of(kind: BlankKind, typed: str, paper_day: date, before: str = "") -> str:
    """Parse the input for a blank into its stored form, and reject a date earlier than the letter's (`paper_day`)."""
    value = value_of(kind, typed, paper_day, before)
    if kind == BlankKind.DAY and date.fromisoformat(value) < paper_day:
        raise ValidationError(f"書類の日付（{format_date(paper_day)}）以後の日を入力してください。")
    return value


def format_value(kind: BlankKind, value: str, before: str = "") -> str:
    """Format a stored date, time or number as a letter prints it. `before` is the text that precedes the blank."""
    if kind == BlankKind.DAY:
        return format_date(date.fromisoformat(value))
    if kind != BlankKind.HOUR:
        return f"{int(value):,}"
    at = time.fromisoformat(value)
    hour = at.hour - 12 if _half_of_day(before) == "午後" and at.hour > 12 else at.hour
    return f"{hour}時{at.minute}分" if at.minute else f"{hour}時"


def is_filling_of(line: str, pattern: str) -> bool:
    """Return whether `line` equals `pattern` with its blanks filled in."""
    first = pattern.split(TO_FILL)[0]
    *between, last = (_text_after(blank, blank.after) for blank in blanks_of(pattern))
    if not (line.startswith(first) and line.endswith(last)):
        return False
    rest = line[len(first) : len(line) - len(last)]
    for words in filter(None, between):
        _, found, rest = rest.partition(words)
        if not found:
            return False
    return True


def _text_after(blank: Blank, words: str) -> str:
    """Return the text after a blank, without its leading 時 (o'clock) if the blank is a time.

    A formatted time includes its own 時, because minutes may follow it.
    """
    return words.removeprefix(HOUR) if blank.kind == BlankKind.HOUR else words


def _day(text: str, paper_day: date) -> date:
    if short := _MONTH_DAY.match(text):
        is_next_year = date(paper_day.year, min(max(int(short[1]), 1), 12), 28) < paper_day - _HALF_YEAR
        text = f"{paper_day.year + is_next_year}{'年' if '月' in short[0] else text[len(short[1])]}{text}"
    day: date = WholeDateField().clean(text)
    return day


def _half_of_day(before: str) -> str:
    """Return 午前 (a.m.) or 午後 (p.m.) if the text before a blank ends with it, otherwise ""."""
    return before[-2:] if before.endswith(("午前", "午後")) else ""


def _hour(text: str, half: str) -> time:
    at: time = ClockField().clean(half + text.removeprefix(half) + (HOUR if text.isdecimal() else ""))
    return at


def _number(text: str, kind: BlankKind) -> str:
    if not (found := _NUMBERS[kind].fullmatch(text)):
        raise ValidationError(
            f"{'日数' if kind == BlankKind.DAYS else '金額'}を、整数で入力してください（{HELP[kind]}）。"
        )
    return str(int(found[1].replace(",", "")))


def _range_errors(blanks: Sequence[Blank], values: dict[int, str]) -> Iterator[tuple[int, str]]:
    """Yield (position, error message) for each end date before its start, and each end time not after its start.

    The values are in ISO form, so they compare as strings.
    """
    for place, end in values.items():
        blank = blanks[place]
        start = values.get(place - 1)
        is_end = blank.key in ("last_day", "closes") or blank.before.removeprefix(HOUR).startswith(FROM)
        if not (start and is_end and blanks[place - 1].kind == blank.kind):
            continue
        if blank.kind == BlankKind.DAY and end < start:
            yield place, f"開始の日（{format_value(BlankKind.DAY, start)}）以後の日を入力してください。"
        if blank.kind == BlankKind.HOUR and end <= start:
            yield place, "開始の時刻より後の時刻を入力してください。"
