"""One row of the home page's task list: its due date and its sort order."""

from collections.abc import Sequence
from datetime import date, timedelta
from enum import IntEnum
from functools import lru_cache
from typing import NamedTuple

from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.web.tasks import Priority, Task, TaskSource
from nerima_core.web.tasks.sources import WEEK

_FRIDAY = 4
_WORKING_DAYS_AHEAD = 3


class Tier(IntEnum):
    LEGAL = 0
    OVERDUE = 1
    TODAY = 2
    PAST_TARGET = 3
    AHEAD = 4


class WorklistRow(NamedTuple):
    """A task as a row of the home page's task list.

    `days` is the number of days until its deadline, or else until its `target` day (目安); for housekeeping or without
    a day, it is an assumed number. `rank` is its position in its source.
    """

    source: TaskSource
    task: Task
    rank: int
    days: int
    target: date | None
    following: Sequence[WorklistRow] = ()  # the other tasks of its case
    folded: Sequence[int] = ()  # for a summary row: the ranks of the tasks that it covers
    departments: Sequence[tuple[str, int, str]] = ()  # (name, count, URL) per department of those tasks

    @property
    def size(self) -> int:
        return len(self.folded) or 1

    @property
    def is_legal(self) -> bool:
        """Whether the task has a statutory deadline running, or is a legal duty due now whose last day is not known
        yet.
        """
        return self.source.is_legal and (self.task.countdown is not None or self.days <= 0)

    @property
    def day_name(self) -> str:
        if self.task.is_guideline:
            return "目安"
        return "法定の期限" if self.is_legal else "期限"

    @property
    def is_returned(self) -> bool:
        return self.task.state[0] == "returned"

    @property
    def day(self) -> date | None:
        """The task's deadline, or else its target day, or None if it has neither."""
        if self.task.countdown:
            return self.source.day + timedelta(days=self.days)
        return self.target

    @property
    def days_late(self) -> int:
        return -self.days

    @property
    def priority(self) -> Priority:
        if self.source.is_legal:
            return Priority.PROMPT
        return self.task.priority or self.source.priority

    @property
    def is_prompt(self) -> bool:
        return self.priority is Priority.PROMPT and (self.task.countdown is None or self.days <= WEEK)

    @property
    def is_due_soon(self) -> bool:
        """Whether the task is due, or its work begins, by about the end of this week.

        A task with `Priority.PROMPT`, such as a legal one, is due soon in the last seven days before its deadline. A
        task without a date is due soon only if its kind of task allows no time for it.
        """
        if self.is_prompt and self.task.countdown:
            return True
        today = self.source.day
        if self.task.begins_on and (self.task.begins_on - today).days <= days_in_view(today):
            return True
        return self.days <= (days_in_view(today) if self.day else 0)

    @property
    def is_current(self) -> bool:
        """Whether the task is shown directly on the home page, rather than in a collapsed section."""
        if self.task.is_awaited or self.priority is Priority.HOUSEKEEPING:
            return False
        if self.task.is_handed_over:
            return True
        return self.is_due_soon or self.is_prompt or self.is_returned or self.priority is Priority.REVIEW

    @property
    def is_pressing_duty(self) -> bool:
        """Whether the task is a legal duty and is shown directly on the home page, not in a collapsed section."""
        return bool(self.task.duty) and self.is_current

    @property
    def tier(self) -> Tier:
        if self.is_legal and self.days <= WEEK:
            return Tier.LEGAL
        if self.days > 0:
            return Tier.AHEAD
        if self.days == 0:
            return Tier.TODAY
        return Tier.OVERDUE if self.task.countdown else Tier.PAST_TARGET


def row_for(source: TaskSource, task: Task, rank: int) -> WorklistRow:
    """Return the home page row for a task, with the days left until its deadline or target day.

    Housekeeping, `is_undated` tasks and tasks of unknown age get no target day. One of unknown age sorts as a new task
    would.
    """
    if (task.priority or source.priority) is Priority.HOUSEKEEPING:
        return WorklistRow(source, task, rank, source.assumed_days, None)
    if task.countdown:
        return WorklistRow(source, task, rank, task.countdown.days, None)
    if task.is_undated:  # it is never late, and comes right after today's work
        return WorklistRow(source, task, rank, 1, None)
    target = task.target or _target(source, task)
    if target is None:
        return WorklistRow(source, task, rank, source.assumed_days, None)
    target = max(target, task.not_before or target)
    return WorklistRow(source, task, rank, (target - source.day).days, target)


def _target(source: TaskSource, task: Task) -> date | None:
    start = task.since or task.day
    if start is None:
        return None
    allowed = source.assumed_days
    if task.state[0] == "returned":
        allowed = min(WEEK, allowed)
    return source.target_from(start, allowed)


def urgency(row: WorklistRow) -> tuple[int, int, bool, int, int]:
    """Return the sort key that puts the most urgent rows first.

    Among rows past their target day, those that allowed the least time come first: a possible leak precedes a year-old
    draft.
    """
    tier = row.tier
    if tier is Tier.PAST_TARGET:
        return tier, row.source.assumed_days, True, row.days, row.source.order
    if row.task.countdown:
        return tier, row.days, False, row.source.order, row.rank
    return tier, max(row.days, 0), True, row.source.order, row.rank


def next_friday(today: date) -> date:
    return today + timedelta(days=(_FRIDAY - today.weekday()) % WEEK)


@lru_cache(maxsize=4)
def days_in_view(today: date) -> int:
    """Return the number of days until Friday, or until the third working day from today if that is later."""
    last = today
    for _ in range(_WORKING_DAYS_AHEAD):
        last = working_day_on_or_after(last + timedelta(days=1))
    return (max(last, next_friday(today)) - today).days
