"""The municipality's working days under its holiday ordinance (休日条例).

Reports to the Commission use the national calendar instead.
"""

from collections.abc import Sequence
from datetime import date, timedelta
from functools import cached_property

from disclosures.models.ordinances import ClosedDay, closed_days
from nerima_core.common import working_days
from nerima_core.common.countdown import Countdown


class OfficeDays:
    """The municipality's calendar of open and closed days.

    It loads the ordinance's ClosedDay rows on first use, unless `rows` supplies them.
    """

    def __init__(self, rows: Sequence[ClosedDay] | None = None) -> None:
        self._given = rows

    @cached_property
    def _rows(self) -> Sequence[ClosedDay]:
        return closed_days() if self._given is None else self._given

    def is_closed(self, day: date) -> bool:
        """Return whether the municipality's offices are closed on `day`.

        The ordinance can add closed days, but of the national ones it can open only the year-end holidays.
        """
        if working_days.is_closed(day) and not working_days.is_closed_for_year_end_only(day):
            return True
        own = [row for row in self._rows if row.falls_on(day)]
        return not all(row.is_open for row in own) if own else working_days.is_closed(day)

    def open_day(self, day: date) -> date:
        """Return `day` if the offices are open then, or else the next open day."""
        while self.is_closed(day):
            day += timedelta(days=1)
        return day

    def countdown(self, deadline: date, today: date) -> Countdown:
        """Return the Countdown from `today` to the deadline, counted to the last day on which the offices are open."""
        return Countdown.to(deadline, today, self.is_closed)
