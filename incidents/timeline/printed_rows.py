"""経緯の印字: a timeline as the rows of a sheet, in the way of each sheet (domain §6.6, §6.9); pure, no database.

In a text a row is a line 「日付｜内容」; an empty first part is the day of the row above; a line without ｜ is a day
line.
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from incidents import occurrence
from nerima_core.common.wareki import BLANK, PartialDate, Precision, format_date
from nerima_core.printing.prose.paste_cleanup import BAR

_WEEKDAY = re.compile(r"（[月火水木金土日]）")
_YEAR = re.compile(r"[^年]+年(?=\d)")


class Entry(NamedTuple):
    """経緯の一行: the day (blank: that of the line above), the time as told, and what happened."""

    day: PartialDate
    time: str
    text: str


class Row(NamedTuple):
    """印字の一行: its first column and its text; `is_day`: a line of its own, under which rows of times stand."""

    when: str
    text: str
    is_day: bool = False


def in_order(entries: Iterable[Entry]) -> list[Entry]:
    """By day; within a day, and for lines without one, as they were entered."""
    placed, above = [], BLANK
    for place, entry in enumerate(entries):
        above = entry.day or above
        placed.append(((above.start is not None, above.start), place, entry))
    return [entry for _, _, entry in sorted(placed, key=lambda one: (one[0][0], one[0][1] or 0, one[1]))]


def by_column(entries: Sequence[Entry]) -> list[Row]:
    """A day a row; the year is left out when it is that of the row above. A time precedes the text."""
    rows, above = [], BLANK
    for entry in entries:
        when = _short(entry.day, above) if entry.day else ""
        rows += _rows(when, f"{entry.time}　{entry.text}" if entry.time else entry.text)
        above = entry.day or above
    return rows


def written(rows: Iterable[Row]) -> str:
    """What `read` reads back."""
    return "\n".join(f"{row.when}{BAR}{row.text}" for row in rows)


def read(text: str) -> list[Row]:
    """The rows of a text, one a line; empty lines are no rows."""
    return [_row(line.strip()) for line in text.splitlines() if line.strip()]


def _row(line: str) -> Row:
    when, bar, text = line.partition(BAR)
    return Row(when.strip(), text.strip()) if bar else Row(line, "", is_day=True)


def _short(day: PartialDate, above: PartialDate) -> str:
    """「令和2年6月」, 「8月」 in the same year, 「令和3年11月19日」; a year or 年度 alone is never left out."""
    words, before = _long(day), _long(above)
    year = _YEAR.match(words)
    if (
        year
        and before.rpartition("～")[2].startswith(year[0])
        and above.basis not in (Precision.YEAR, Precision.FISCAL_YEAR)
    ):
        return words[year.end() :]
    return words


def _long(day: PartialDate) -> str:
    if occurrence.is_unknown(day):
        return occurrence.UNKNOWN
    if occurrence.ends_of(day):
        return _WEEKDAY.sub("", occurrence.display_approximate(day))
    if day.basis == Precision.DAY and day.start and not day.is_open:
        return format_date(day.start) + day.qualifier
    return _WEEKDAY.sub("", day.told())


def _rows(when: str, text: str) -> list[Row]:
    """Each further line of a text is a row without a day."""
    first, *further = [line for line in text.splitlines() if line.strip()] or [""]
    return [Row(when, first), *(Row("", line) for line in further)]
