"""Reads from the audit trail whether an accepted version was cancelled (取りやめ).

The version's own row looks the same as a withdrawn draft.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from itertools import pairwise
from typing import Protocol

from django.utils import timezone

from nerima_core.common.wareki import format_date

CALL_OFF_START = "call_off_start"
LATE_CALL_OFF = "call_off_late"
STRIKE_DUPLICATE = "strike_duplicate"
ACTIONS = (CALL_OFF_START, LATE_CALL_OFF, STRIKE_DUPLICATE)


class State(Protocol):
    """The attributes that a history row of any version model has."""

    action: str
    history_date: datetime
    replaces_id: int | None
    valid_from: date | None
    ends_on: date | None


@dataclass(frozen=True)
class CallOff:
    """The cancellation (取りやめ) of a register entry's already accepted start, change or end.

    `event` names which of these it was. It was planned for `planned_on`, and was cancelled on `on`.
    """

    event: str
    planned_on: date | None
    on: date
    is_duplicate: bool

    @property
    def label(self) -> str:
        """A short label for the cancellation, for a status chip or the mark on a sheet."""
        if self.is_duplicate:
            return "重複した登録の取消し"
        return f"{self.event}の取りやめ"

    @property
    def sentence(self) -> str:
        """A sentence for the staff's page that says what was cancelled and when."""
        if self.is_duplicate:
            return f"重複した登録のため、{format_date(self.on)}に取り消されました。"
        since = f"{format_date(self.planned_on)}からの" if self.planned_on else ""
        return f"{since}{self.event}は、取りやめになりました（{format_date(self.on)}受理）。"


def find_cancellation(states: Sequence[State]) -> CallOff | None:
    """Return the cancellation still in effect after one version's history rows (oldest first), or None."""
    found = None
    planned_on = None
    for before, after in pairwise(states):
        planned_on = before.valid_from or planned_on
        was_marked = getattr(before, "is_called_off", False)  # only records have the mark
        is_marked = getattr(after, "is_called_off", False)
        if after.valid_from or (was_marked and not is_marked):
            found = None
        elif (is_marked and not was_marked) or (before.valid_from and after.action in ACTIONS):
            on = timezone.localdate(after.history_date)
            found = CallOff(_event(after), planned_on, on, after.action == STRIKE_DUPLICATE)
    return found


def _event(state: State) -> str:
    if state.ends_on:
        return "終了"
    return "変更" if state.replaces_id else "開始"
