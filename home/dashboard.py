"""The dashboard's panels of tasks, from the task sources."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import date

from web.tasks import Place, Task, TaskSource
from web.tasks.queries import Found
from web.tasks.sources import WEEK

MOST_ARRIVALS = 30  # of one source, beyond its first rows: an import brings hundreds at once


@dataclass(frozen=True)
class Group:
    """The tasks of one kind that were read; `total` counts all, and `arrived` has the URLs of the new ones."""

    source: TaskSource
    rows: list[Task]
    total: int
    arrived: frozenset[str] = frozenset()
    note: str = ""

    @property
    def code(self) -> str:
        """That of its source."""
        return self.source.code

    @property
    def url(self) -> str:
        """The list of all of them, if there is one."""
        return str(self.source.list_url)


@dataclass(frozen=True)
class Table:
    """Tasks of several groups, the nearest deadline first. `cut` are the groups with more rows than were read."""

    shown: list[tuple[Group, Task]]
    folded: list[tuple[Group, Task]]
    cut: list[Group]
    total: int


def groups(found: list[Found], arrivals: Mapping[str, Collection[int]]) -> list[Group]:
    """One for each code. `arrivals`: by a source's name, the primary keys of what is new."""
    by_code: dict[str, Group] = {}
    for one in found:
        new = arrivals.get(one.name, ())
        tasks, note = one.read(also=sorted(new)[-MOST_ARRIVALS:])
        arrived = frozenset(task.url for pk, task in tasks.items() if pk in new)
        group = Group(one.source, list(tasks.values()), len(one.revisions), arrived, note)
        by_code[group.code] = _merged(by_code[group.code], group) if group.code in by_code else group
    return list(by_code.values())


def _merged(one: Group, other: Group) -> Group:
    rows = sorted([*one.rows, *other.rows], key=lambda task: task.day or date.max)
    arrived, limit = one.arrived | other.arrived, one.source.limit or len(rows)
    rows = [task for place, task in enumerate(rows) if place < limit or task.url in arrived]
    return replace(one, rows=rows, total=one.total + other.total, arrived=arrived)


def to_do(listed: list[Group]) -> Table:
    """要対応: the user's own tasks. Of the legal terms beside the table, those that end within a week."""
    own = [group for group in listed if group.source.counted_in]
    return table([_pressing(group) if group.source.place is Place.CLOCK else group for group in own], room=7)


def under_way(listed: list[Group]) -> Table:
    """進行中・予定: what waits for somebody else."""
    return table([one for one in listed if not one.source.counted_in and one.source.place is Place.TABLE], room=4)


def _pressing(group: Group) -> Group:
    rows = [task for task in group.rows if task.countdown and task.countdown.days <= WEEK]
    # Where all that were read press, so may the others: the table then leads to their list.
    total = group.total if len(rows) == len(group.rows) else len(rows)
    # They enter the table as days pass, long after they arrived; so none is folded away.
    return replace(group, rows=rows, total=total, arrived=frozenset(task.url for task in rows))


def table(listed: list[Group], *, room: int) -> Table:
    """Shows about `room` tasks, with the first of each group so that a long one hides no other; and all new ones."""
    every = sorted(((group, task) for group in listed for task in group.rows), key=_urgency)
    # A case that is in two groups is shown once, with its deadline if it has one.
    dated = {task.url for _, task in every if task.countdown}
    lines: dict[str, tuple[Group, Task]] = {}
    for group, task in every:
        if task.countdown or task.url not in dated:
            lines.setdefault(task.url, (group, task))
    chosen = {task.url for group in listed for task in sorted(group.rows, key=lambda one: not one.countdown)[:1]}
    chosen.update([url for url in lines if url not in chosen][: max(room - len(chosen), 0)])
    chosen.update(*(group.arrived for group in listed))
    cut = [group for group in listed if group.total > len(group.rows)]
    return Table(
        shown=[line for url, line in lines.items() if url in chosen],
        folded=[line for url, line in lines.items() if url not in chosen],
        cut=cut,
        total=len(lines) + sum(group.total - len(group.rows) for group in cut),
    )


def _urgency(line: tuple[Group, Task]) -> int:
    group, task = line
    if task.countdown:
        return task.countdown.days
    return WEEK if task.state[0] == "returned" else group.source.assumed_days
