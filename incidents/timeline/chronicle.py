"""経緯の並び: which day a line belongs to, where a new one goes, and how the page shows them."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from itertools import pairwise
from typing import Any

from incidents.duties.asking import knowing
from incidents.models import Incident, Strand, TimelineEvent
from incidents.timeline.chronicle_reading import Line
from nerima_core.common.wareki import BLANK, PartialDate

_WEEKDAY = re.compile(r"（[月火水木金土日]）")  # with the year it would take a second line
_YEAR = re.compile(r"(.+?年)(?=\d)")


def days_of(events: Sequence[TimelineEvent]) -> list[PartialDate]:
    """The day of each line; a line without one belongs to the day of the line before it."""
    days: list[PartialDate] = []
    for event in events:
        days.append(event.day if event.day or not days else days[-1])
    return days


def is_same_day(day: PartialDate, other: PartialDate) -> bool:
    """However each was typed."""
    return (day.start, day.end) == (other.start, other.end)


def in_order(days: Sequence[PartialDate]) -> bool:
    """Whether no day lies wholly before the one above it; a month does not lie before a day in it."""
    told = [day for day in days if day]
    return not any(after.end and before.start and after.end < before.start for before, after in pairwise(told))


def place_of(line: Line, days: Sequence[PartialDate]) -> int:
    """Where a new line goes among `days`, which are in order: behind all that began by its day."""
    begun = [at for at, day in enumerate(days) if day.start and line.day.start and day.start <= line.day.start]
    return begun[-1] + 1 if begun else 0


@dataclass(frozen=True)
class Shown:
    """経緯の一行 on the page: when, as short as the line above allows, and how it stands to the day that is asked."""

    event: TimelineEvent
    when: str
    is_plan: bool
    is_first_day: bool

    @property
    def strand(self) -> str:
        """The strand's heading where it is not 経緯 itself."""
        return "" if self.event.strand == Strand.COURSE else self.event.get_strand_display()


def shown(events: Sequence[TimelineEvent], *, on: date, known_on: PartialDate) -> list[Shown]:
    """The lines as the page of the case shows them on the day `on`; `known_on`: the day of knowing, its first line
    marked as 1日目."""
    lines: list[Shown] = []
    above, is_marked = BLANK, False
    for event, day in zip(events, days_of(events), strict=True):
        is_first = not is_marked and bool(known_on) and day.start == known_on.start and day.end == known_on.end
        is_marked = is_marked or is_first
        lines.append(Shown(event, _when(day, above), bool(day.start and day.start > on), is_first))
        above = day
    return lines


def first_day(incident: Incident) -> PartialDate:
    """Return the day from which the deadlines count. For a contractor's incident that is not the 発覚日."""
    known = knowing(incident)
    day = known.reportable_on or known.day
    return PartialDate.of(day) if day and known.is_exact else incident.first_known_on


def last_day(incident: Incident, otherwise: PartialDate) -> PartialDate:
    """The day that was told last, if there is one: a date without a year is looked for near it."""
    days: list[Any] = days_of(list(incident.events.in_use()))
    return days[-1] if days and days[-1] else otherwise


def _when(day: PartialDate, above: PartialDate) -> str:
    """「11月30日（火）」 below a line of the same year, else 「令和3年11月30日」; nothing below one of the same day."""
    words, before = day.told(), above.told()
    if words == before:
        return ""
    year = _YEAR.match(words)
    return words[year.end() :] if year and before.startswith(year[1]) else _WEEKDAY.sub("", words)
