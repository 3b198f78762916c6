"""The wording of the days left until a deadline, shared by all pages, lists and notifications."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Self

from nerima_core.common.wareki import format_date
from nerima_core.common.working_days import is_closed

_FAR = 180  # days; a date further away is shown with its year


@dataclass(frozen=True)
class Countdown:
    """The days left until a deadline. `days` is negative once the deadline has passed.

    until       the last working day, if the days are counted to it because the deadline is a closed day
    closed_to   the deadline, if no working day is left before it
    """

    days: int
    until: date | None = None
    closed_to: date | None = None

    @classmethod
    def to(cls, deadline: date, today: date, closed: Callable[[date], bool] = is_closed) -> Self:
        """Return the countdown from `today` to the last working day on or before `deadline`.

        The deadline itself does not move: the countdown becomes overdue only after it.
        """
        last = deadline
        while last >= today and closed(last):
            last -= timedelta(days=1)
        if deadline <= today or last == deadline:
            return cls((deadline - today).days)
        return cls((last - today).days, until=last) if last >= today else cls(0, closed_to=deadline)

    @property
    def note(self) -> str:
        """A note such as 「（12月28日まで）」 if office closures leave fewer days than the deadline suggests, or "".

        It is also "" on the last working day itself.
        """
        if self.closed_to:
            return "（閉庁日）"
        if not (self.until and self.days):
            return ""
        return f"（{format_date(self.until) if self.days > _FAR else _month_day(self.until)}まで）"

    @property
    def last_day(self) -> str:
        """The text shown instead of "0 days left": "by today" (本日まで), or the deadline if the office is closed until
        then.
        """
        return f"{_month_day(self.closed_to) if self.closed_to else '本日'}まで"

    def __str__(self) -> str:
        if self.days < 0:
            return f"{-self.days}日超過"
        return f"あと{self.days}日{self.note}" if self.days else f"{self.last_day}{self.note}"


def _month_day(day: date) -> str:
    return f"{day.month}月{day.day}日"
