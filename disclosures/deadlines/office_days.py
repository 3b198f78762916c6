"""The days on which the municipality is open, by its 休日条例. Reports to the Commission keep the national ones."""

from collections.abc import Sequence
from datetime import date, timedelta
from functools import cached_property

from disclosures.models.ordinances import ClosedDay, closed_days
from nerima_core.common import working_days
from nerima_core.common.countdown import Countdown


class OfficeDays:
    """Reads the days of the ordinance once, when it is first asked; `rows` gives them instead."""

    def __init__(self, rows: Sequence[ClosedDay] | None = None) -> None:
        self._given = rows

    @cached_property
    def _rows(self) -> Sequence[ClosedDay]:
        return closed_days() if self._given is None else self._given

    def is_closed(self, day: date) -> bool:
        """An ordinance adds days, and can open only those at the turn of the year."""
        if working_days.is_closed(day) and not working_days.is_closed_for_year_end_only(day):
            return True
        own = [row for row in self._rows if row.falls_on(day)]
        return not all(row.is_open for row in own) if own else working_days.is_closed(day)

    def open_day(self, day: date) -> date:
        """`day`, or the next open one."""
        while self.is_closed(day):
            day += timedelta(days=1)
        return day

    def countdown(self, deadline: date, today: date) -> Countdown:
        """The days left, counted to the last open one."""
        return Countdown.to(deadline, today, self.is_closed)
