"""Parse and validate the dates and hours in a notice's section on carrying out disclosure (開示の実施,
令第24条第1項).
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from datetime import date

from disclosures.letters.date_extraction import days_in
from nerima_core.common.wareki import format_date

# The captions of the section's items in the default layout.
ITEMS = ("実施できる方法", "実施できる日", "時間", "場所", "準備に要する日数", "送付に要する費用")
# Maps each stored value's name to the item that prints it, whatever caption the layout uses.
ITEM_OF = {
    "first_day": "実施できる日",
    "last_day": "実施できる日",
    "opens": "時間",
    "closes": "時間",
    "preparation_days": "準備に要する日数",
    "postage": "送付に要する費用",
}
_DAYS_REVERSED = "終了の日を、開始の日以後にしてください"
_HOURS_REVERSED = "終了の時刻を、開始の時刻より後にしてください"
_CLOCK = r"(午前|午後)?(\d{1,2})[時:](?:(\d{1,2})分?|(半))?"
_HOURS = re.compile(f"{_CLOCK}から{_CLOCK}まで")


def date_and_time_errors(text: str, paper_day: date, stored: Mapping[str, str | None]) -> Iterator[str]:
    """Yield an error message for offered dates before the letter's date, and for date or time ranges that are reversed.

    The `stored` values are checked where they are known. Otherwise the dates and hours written in `text` are checked.
    """
    first = stored.get("first_day")
    last = stored.get("last_day")
    if first and last:
        if min(first, last) < paper_day.isoformat():
            yield _too_early(paper_day)
        if last < first:
            yield _DAYS_REVERSED
    else:
        yield from _written_day_problems(text, paper_day)
    opens = stored.get("opens")
    closes = stored.get("closes")
    if opens and closes:
        if closes <= opens:
            yield _HOURS_REVERSED
        return
    for found in _HOURS.findall(unicodedata.normalize("NFKC", text)):
        if _minutes(found[4] or found[0], *found[5:]) <= _minutes(*found[:4]):
            yield _HOURS_REVERSED


def _written_day_problems(text: str, paper_day: date) -> Iterator[str]:
    for line in unicodedata.normalize("NFKC", text).splitlines():
        if "実施できる日" not in line:  # another line may quote a wished day that has passed
            continue
        if any(day < paper_day for day in days_in(line, paper_day)):
            yield _too_early(paper_day)
        for period in line.split("まで")[:-1]:
            starts, ends = (list(days_in(part, paper_day)) for part in period.rpartition("から")[::2])
            if starts and ends and ends[0] < starts[-1]:
                yield _DAYS_REVERSED


def _too_early(paper_day: date) -> str:
    return f"書類の日付（{format_date(paper_day)}）以後の日にしてください"


def offered_days(text: str, paper_day: date) -> list[date]:
    """Return the sorted dates in the lines of a disclosure notice's `text` that say when the requester may visit.

    A date without a year is read as its next occurrence on or after `paper_day`, the notice's date.
    """
    lines = [line for line in text.splitlines() if ITEMS[1] in line]
    return sorted(day for line in lines for day in days_in(line, paper_day))


def hours_in(text: str) -> dict[str, str]:
    """Extract the opening hours from `text` as {"opens": …, "closes": …}, formatted as a letter prints them.

    Return {} unless `text` contains exactly one time range.
    """
    plain = unicodedata.normalize("NFKC", text)
    found = _HOURS.findall(re.sub("(?:[~〜]|から)([午前後0-9:時分半]+)(?:まで)?", r"から\1まで", plain))
    if len(found) != 1:
        return {}
    times = {"opens": _minutes(*found[0][:4]), "closes": _minutes(found[0][4] or found[0][0], *found[0][5:])}
    return {name: f"{at // 60}時{at % 60}分".replace("時0分", "時") for name, at in times.items()}


def with_day(text: str, name: str, old: date, new: date) -> str:
    """Replace `old` with `new` as the first or last day on which disclosure is offered, in a notice's `text`.

    `name` is "first_day" or "last_day". It is for letters that have these dates only in their text, not as stored
    values.
    """
    ending = "から" if name == "first_day" else "まで"
    lines = text.split("\n")
    for place, line in enumerate(lines):
        if ITEM_OF[name] in line:
            lines[place] = line.replace(format_date(old) + ending, format_date(new) + ending)
    return "\n".join(lines)


def _minutes(half: str, hour: str, minute: str, half_past: str) -> int:
    hours = int(hour) + (12 if half == "午後" and int(hour) < 12 else 0)
    return hours * 60 + (30 if half_past else int(minute or 0))
