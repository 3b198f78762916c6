"""The days left until a deadline, as every page, list and notification words them."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Self

from nerima_core.common.wareki import format_date
from nerima_core.common.working_days import is_closed

_FAR = 180  # days, beyond which a day is named with its year


@dataclass(frozen=True)
class Countdown:
    """`days` left; negative once the deadline has passed.

    until       the last open day, where the days are counted to it because the deadline is a closed day
    closed_to   the deadline, where no open day is left before it
    """

    days: int
    until: date | None = None
    closed_to: date | None = None

    @classmethod
    def to(cls, deadline: date, today: date, closed: Callable[[date], bool] = is_closed) -> Self:
        """Counted to the last day on which anybody can work. The deadline itself stays: only after it is it overdue."""
        last = deadline
        while last >= today and closed(last):
            last -= timedelta(days=1)
        if deadline <= today or last == deadline:
            return cls((deadline - today).days)
        return cls((last - today).days, until=last) if last >= today else cls(0, closed_to=deadline)

    @property
    def note(self) -> str:
        """「（12月28日まで）」, which says why the days are fewer than the deadline suggests."""
        if self.closed_to:
            return "（閉庁日）"
        if not (self.until and self.days):
            return ""
        return f"（{format_date(self.until) if self.days > _FAR else _month_day(self.until)}まで）"

    @property
    def last_day(self) -> str:
        """What is shown in place of 「あと0日」."""
        return f"{_month_day(self.closed_to) if self.closed_to else '本日'}まで"

    def __str__(self) -> str:
        if self.days < 0:
            return f"{-self.days}日超過"
        return f"あと{self.days}日{self.note}" if self.days else f"{self.last_day}{self.note}"


def _month_day(day: date) -> str:
    return f"{day.month}月{day.day}日"
