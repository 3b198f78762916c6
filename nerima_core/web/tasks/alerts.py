"""Works out a user's reminders for a day: a task has arrived, its deadline is near, or its deadline has passed."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum
from hashlib import sha256

from nerima_core.common.wareki import format_date
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from nerima_core.web.tasks import queries
from nerima_core.web.tasks.registry import sources_for
from nerima_core.web.tasks.sources import Task, TaskSource, row_of

HEAD_DAYS = 3  # days before a legal deadline on which the head is reminded, or on the last open day before that


class AlertKind(Enum):
    """The kinds of reminder. Each kind is sent as one notice, whose heading is the value."""

    LEGAL = "法定の期限のお知らせ"
    DEADLINE = "期限のお知らせ"
    ARRIVAL = "新しい要対応"


@dataclass(frozen=True)
class Alert:
    """One reminder about a task, which becomes a line of a notice.

    `stages` name the reminder points that the task has reached, such as "late". The reminder is not sent if all of them
    were already sent. For a deadline that is still ahead, `since` is the day from which an earlier notice may replace
    it.
    """

    source: TaskSource
    item: object
    task: Task
    stages: Sequence[str]
    deadline: date | None = None
    since: date = date.min
    is_for_head: bool = False

    @property
    def kind(self) -> AlertKind:
        if self.deadline is None:
            return AlertKind.ARRIVAL
        return AlertKind.LEGAL if self.source.is_legal else AlertKind.DEADLINE

    @property
    def subject(self) -> str:
        """A string that identifies the alert's task by its source, its row and its URL (`reminded_url`)."""
        url = self.source.reminded_url(self.task)
        return f"{self.source.code} {getattr(row_of(self.item) or self.item, 'pk', '')} {url}"

    @property
    def keys(self) -> set[str]:
        return {key_of(f"{self.subject} {self.deadline} {stage}") for stage in self.stages}

    @property
    def is_late(self) -> bool:
        return self.deadline is not None and self.deadline < self.source.day

    @property
    def label(self) -> str:
        return self.source.calendar.label if self.deadline and self.source.calendar else self.source.title

    def __str__(self) -> str:
        """Return the reminder's line, naming the case only in a way that is safe for mail."""
        name = self.task.outside_title or self.source.outside_name(self.item)
        what = f"{self.label}「{name}」" if name else self.label
        if self.deadline is None:
            return f"{what}：{self.task.verb}"
        day = format_date(self.deadline, "weekday")
        noun = "目安" if self.task.is_guideline else "期限"
        when = f"の{noun}（{day}）を経過しました" if self.is_late else f"の{noun}は、{day}です"
        if until := self.source.countdown(self.deadline).until:  # the home page counts down to this day
            when += f"。閉庁日のため、{format_date(until, 'weekday')}までに対応してください"
        return f"{what}{when}。つぎの処理：{self.task.verb}"


def key_of(text: str) -> str:
    """Return the hash under which a reminder is recorded, so that the record reveals nothing about the case."""
    return sha256(text.encode()).hexdigest()[:32]


def alerts_of(user: User, day: date, is_wanted: Callable[[TaskSource], bool]) -> Iterator[tuple[User, Alert]]:
    """Yield (recipient, alert) for the user's tasks in the sources that `is_wanted` accepts.

    The recipient is the user or, for a legal deadline, also the department head.
    """
    sources = [its for one in sources_for(user, day) if is_wanted(one) and (its := one.for_reminders())]
    for found in queries.find(sources, ahead=True):
        source, heads = found.source, _heads(found.source)
        for item, task in found.read_all():
            yield from ((user, alert) for alert in _alerts(source, item, task))
            yield from ((head, alert) for head in heads for alert in _head_alerts(source, item, task))


def _heads(source: TaskSource) -> set[User]:
    """Return the department heads to remind of the user's deadlines in this source; empty unless they are legal ones.

    Departments in which the user is only a stand-in are skipped, since their head may not be allowed to see the case.
    """
    if not source.is_legal:
        return set()
    held = [one for action in source.actions for one in source.user.assignments_for(action)]
    departments = {one.department for one in held if not one.stands_in_for_id}
    return {head for one in departments for head in holders([Role.HEAD], source.day, one)}


def _deadlines(source: TaskSource, item: object, task: Task | None) -> Iterator[tuple[date, Task]]:
    """Yield (deadline, task) for each of the item's deadlines that needs a reminder.

    The source's calendar entries come first, and exist even before the item is a task (`task` is None). Without any,
    the task's own deadline is used.
    """
    if task and task.is_awaited and not source.is_legal:
        return
    dues = [due for due in source.outside_dates(item) if not due.is_event]
    for due in dues:
        line = task or Task("", "", verb=source.verb)
        yield (
            due.day,
            replace(line, title=due.title, outside_title=due.outside_title, url=due.url, is_guideline=due.is_guideline),
        )
    if not dues and task and task.countdown and task.day:
        yield task.day, task


def _alerts(source: TaskSource, item: object, task: Task | None) -> Iterator[Alert]:
    day = source.day
    for deadline, line in _deadlines(source, item, task):
        if deadline < day:
            yield Alert(source, item, line, ["late"], deadline)
            continue
        times = sorted(source.reminder_days(item), reverse=True)
        left = source.countdown(deadline).days  # to the last open day, as on the home page
        if due := [days for days in times if left <= days]:
            stages = [str(nth) for nth in range(len(due))]  # numbered, because the reminder days may be changed
            yield Alert(source, item, line, stages, deadline, deadline - timedelta(days=due[-1]))
    if task and not task.is_awaited and source.announces_arrival:
        yield Alert(source, item, task, [f"new {getattr(item, 'turn', '')}"])


def _head_alerts(source: TaskSource, item: object, task: Task | None) -> Iterator[Alert]:
    for deadline, line in _deadlines(source, item, task):
        if source.countdown(deadline - timedelta(days=HEAD_DAYS)).days <= 0:
            stage = "late" if deadline < source.day else "head"
            yield Alert(source, item, replace(line, step_url=""), [stage], deadline, source.day, is_for_head=True)
