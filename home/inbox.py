"""The home's list (要対応): what a user must do, the most urgent first, and what others owe."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import partial
from itertools import groupby
from typing import NamedTuple

from django.urls import reverse

from common import municipality
from common.countdown import Countdown
from history.memo import Memo
from organization import rules
from organization.models import User
from web.tasks import Task, TaskSource, queries
from web.tasks.sources import MANY, USERS_A_DAY, WEEK

ROWS = 50
LEAST_READ, LEAST_SHOWN = 10, 2  # of one source, so that a long one hides no other
_FRIDAY = 4


class Row(NamedTuple):
    """A task, `days` before its deadline or else its `target` day (目安). `rank` is its place in its source."""

    source: TaskSource
    task: Task
    rank: int
    days: int
    target: date | None
    size: int = 1  # how many tasks it stands for
    departments: Sequence[tuple[str, int, str]] = ()  # of several tasks, where known: name, number and URL

    @property
    def is_legal(self) -> bool:
        """Whether the law's clock runs."""
        return self.source.is_legal and (self.target is None or self.days == 0)


@dataclass(frozen=True)
class Pile:
    """The rows that are shown, and by source how many more there are."""

    rows: list[Row]
    rest: Counter[TaskSource]

    @property
    def more(self) -> int:
        """How many are not shown."""
        return self.rest.total()

    @property
    def total(self) -> int:
        """Shown or not."""
        return sum(row.size for row in self.rows) + self.more

    @property
    def urls(self) -> list[tuple[str, str]]:
        """Of each task that has a row of its own: its case's page, and its form."""
        return [(row.task.url, row.task.step_url) for row in self.rows if row.size == 1]

    @property
    def lists(self) -> dict[str, str]:
        """The titles of the lists that have the rest, by their URLs."""
        return {str(source.list_url): source.title for source in self.rest if source.list_url}


class Inbox(NamedTuple):
    """`own`: the user's tasks. `awaited`: what others owe, and is not late."""

    own: Pile
    awaited: Pile

    def counts(self) -> dict[str, int]:
        """How many tasks there are: in all as "home", and by the list of their cases."""
        counts: Counter[str | None] = Counter()
        for source, count in (_sizes(self.own.rows) + self.own.rest).items():
            counts[source.counted_in] += count
        return {page: count for page, count in counts.items() if page} | {"home": self.own.total}


_MEMOS: dict[str, Memo[Inbox]] = defaultdict(lambda: Memo(ignoring=queries.IGNORED_TABLES, room=USERS_A_DAY))


def inbox_of(user: User, day: date, room: int = ROWS) -> Inbox:
    """With at most `room` rows in each pile. A module's sources are read again only after a write to their tables."""
    sources = queries.offered(user, day)
    parts, whose = [], (user.pk, frozenset(user.writer_ids_today), rules.reach(user))
    for module, its in queries.open_by_module(source for source in sources if not source.is_live).items():
        key = whose, day, room, municipality.last_read(), *(source.key for source in its)
        parts.append(_MEMOS[module].get(key, partial(_read, its, room, key), trail=its[0].shared("trail", dict)))
    parts.append(_read([source for source in sources if source.is_live], room))
    return Inbox(_first([part.own for part in parts], room), _first([part.awaited for part in parts], room))


def _read(sources: list[TaskSource], room: int, key: Hashable = None) -> Inbox:
    found, inbox = queries.find_own(sources, key=key), Inbox(Pile([], Counter()), Pile([], Counter()))
    totals = [one.total for one in found if one.source.counted_in]
    share = next((most for most in range(LEAST_READ, room) if sum(min(one, most) for one in totals) >= room), room)
    for one in found:
        source = one.source
        most = (room if source.is_legal else share) if source.counted_in else room * LEAST_READ // ROWS
        # Where a row may become a 督促, only reading it tells whose it is.
        tasks = one.read(one.total if source.late_verb else most)
        for pile in inbox:
            its = [task for task in tasks if task.is_awaited == (pile is inbox.awaited)]
            rows = [_row(source, task, rank) for rank, task in enumerate(its[:room])]
            unread = one.total - len(tasks) if pile is (inbox.own if source.counted_in else inbox.awaited) else 0
            rows = _folded(one, rows, len(its) + unread)
            pile.rows.extend(rows)
            pile.rest[source] += len(its) + unread - sum(row.size for row in rows)
    return inbox


def _folded(found: queries.Found, rows: list[Row], total: int) -> list[Row]:
    """Many of one source are one row, in the place of the most urgent.

    What was returned keeps its own, as does a legal deadline in its last week.
    Of those that the office has for 課 without an account, two are many.
    """
    source = found.source
    single = [row for row in rows if (row.days <= WEEK if source.is_legal else _is_returned(row))]
    size = total - len(single)
    is_unattended = all(row.task.is_unattended for row in rows)
    if size <= (1 if is_unattended else MANY) or len(single) == len(rows):
        return rows
    first = min((row for row in rows if row not in single), key=_urgency)
    counts = Counter(map(source.department_of, found.items)) if found.items and size == found.total else Counter()
    departments = [(name, count, url_of(source, name)) for name, count in counts.most_common() if name]
    title = f"{first.task.title}　ほか{size - 1:,}件"
    why = "担当する課に、処理できるアカウントがありません。" if is_unattended else ""
    task = replace(first.task, title=title, url=url_of(source), step_url="", button=f"{size:,}件を表示", detail=why)
    return [*single, first._replace(task=task, size=size, departments=departments if len(counts) > 1 else ())]


def _is_returned(row: Row) -> bool:
    return row.source.can_return and row.task.state[0] == "returned"


def url_of(source: TaskSource, department: str = "") -> str:
    """Where the source's tasks are listed one by one."""
    return reverse("home", query={"source": source.code} | ({"department": department} if department else {}))


def by_department(user: User, day: date, code: str, department: str = "") -> list[tuple[str, list[Row]]]:
    """The tasks of the sources with this code under their departments, the most urgent first."""
    rows: dict[str, list[Row]] = defaultdict(list)
    for one in queries.find(source for source in queries.offered(user, day) if source.code == code):
        for rank, (item, task) in enumerate(one.read_all()):
            name = one.source.department_of(item)
            if task and department in ("", name):
                rows[name].append(_row(one.source, task, rank))
    groups = [(name, sorted(its, key=_urgency)) for name, its in rows.items()]
    return sorted(groups, key=lambda group: _urgency(group[1][0]))


def _sizes(rows: Sequence[Row]) -> Counter[TaskSource]:
    return sum((Counter({row.source: row.size}) for row in rows), Counter())


def _row(source: TaskSource, task: Task, rank: int) -> Row:
    """A target day that has passed is today: it is no deadline, so nothing is overdue."""
    if task.countdown:
        return Row(source, task, rank, task.countdown.days, None)
    today, start = source.day, task.since or task.day or source.day
    allowed = min(WEEK, source.assumed_days) if task.state[0] == "returned" else source.assumed_days
    target = start if start > today else start + timedelta(days=allowed)
    days = max(Countdown.to(target, today).days, 0)
    return Row(source, task, rank, days, today + timedelta(days=days))


def _first(piles: Sequence[Pile], room: int) -> Pile:
    """Two sources that lead to the same form give one row, with the deadline of either; what came back has its own."""
    leads: dict[tuple[str, bool], TaskSource] = {}
    every = sorted((row for pile in piles for row in pile.rows), key=lambda row: (bool(row.target), _urgency(row)))
    forms = [(row.task.step_url or row.task.url, row.task.state[0] == "returned") for row in every]
    pairs = zip(every, forms, strict=True)
    rows = [row for row, form in pairs if row.size > 1 or leads.setdefault(form, row.source) is row.source]
    rows.sort(key=lambda row: (row.rank >= LEAST_SHOWN, not (row.source.is_legal and row.days <= WEEK), _urgency(row)))
    rest = sum((pile.rest for pile in piles), _sizes(rows[room:]))
    return Pile(sorted(rows[:room], key=lambda row: (not row.is_legal, _urgency(row))), rest)


def _urgency(row: Row) -> tuple[int, bool, int, int]:
    return row.days, bool(row.target), row.source.order, row.rank


def sections(rows: Sequence[Row], today: date) -> list[tuple[str, list[Row]]]:
    """The rows under their headings."""
    friday = today + timedelta(days=(_FRIDAY - today.weekday()) % WEEK)

    def heading(row: Row) -> str:
        if row.is_legal:
            return "法定の期限"
        if row.days <= 0:
            return "期限超過" if row.days else "本日中"
        return f"今週（{friday.month}月{friday.day}日まで）" if row.days <= (friday - today).days else "来週以降"

    return [(words, list(its)) for words, its in groupby(rows, heading)]
