"""Builds the home page's task list (要対応): a user's own tasks by urgency, and those awaited from others."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import User
from nerima_core.web.tasks import Priority, TaskSource, queries
from nerima_core.web.tasks.registry import sources_for
from nerima_core.web.tasks.sources import MANY, USERS_A_DAY, prefetch_departments
from nerima_privacy.home.worklist import manager_tasks
from nerima_privacy.home.worklist.grouping import ROWS, Batch, RowGroup, build_row_group, split_by_week
from nerima_privacy.home.worklist.rows import Tier, WorklistRow, row_for, urgency

LEAST_READ = 10  # tasks read per source, so that a long source hides no other


class Inbox(NamedTuple):
    """A user's task list on the home page.

    `own` has the user's own tasks. `awaited` has the tasks whose next step is somebody else's.
    """

    own: RowGroup
    awaited: RowGroup

    def counts(self) -> dict[str, int]:
        """Return the menu's counts: pending cases per list route, and this week's tasks under the key "home"."""
        counts: Counter[str | None] = Counter()
        counted = set()
        for row in self.own.rows:
            if row.folded or row.task.case not in counted:  # a case has a row per pressing duty, but counts once
                counts[row.source.counted_in] += row.size
            if not row.folded:
                counted.add(row.task.case)
        for source, count in self.own.rest.items():
            counts[source.counted_in] += count
        return {page: count for page, count in counts.items() if page} | {"home": self.own.current.total}


class _Reading(NamedTuple):
    own: list[Batch]
    awaited: Batch


_MEMOS: dict[str, ResultCache[list[_Reading]]] = defaultdict(
    lambda: ResultCache(ignoring=queries.IGNORED_TABLES, room=USERS_A_DAY)
)


def inbox_of(user: User, day: date, room: int = ROWS, trail: dict[int, object] | None = None) -> Inbox:
    """Return the user's own and awaited tasks for the home page. `room` limits the number of ordinary rows.

    Each group of task sources is cached until one of its tables is written, and shared by colleagues unless it is
    personal. `is_live` sources are always read afresh.
    Calls that pass the same `trail` dict share the query that checks for such writes (see `ResultCache.get`).
    """
    sources = _sources(user, day, trail)
    readings: list[_Reading] = []
    for module, group in queries.open_by_module(source for source in sources if not source.is_live).items():
        key = queries.cache_key_of(group)
        readings += _MEMOS[module].get((key, room), partial(_read, group, room, key), trail=group[0].trail)
    readings += _read([source for source in sources if source.is_live], room)
    return _build_inbox(readings, room)


def _sources(user: User, day: date, trail: dict[int, object] | None) -> list[TaskSource]:
    sources = []
    for source in sources_for(user, day, trail):
        if not source.is_on():
            continue
        if source.is_offered():
            sources.append(source)
        elif watched := manager_tasks.watched_by_office_head(source):
            sources.append(watched)
    return sources


def _build_inbox(readings: Sequence[_Reading], room: int) -> Inbox:
    own = build_row_group([batch for reading in readings for batch in reading.own], room)
    awaited = build_row_group([reading.awaited for reading in readings], room)
    return Inbox(own, awaited)


def _read(sources: list[TaskSource], room: int, key: Hashable = None) -> list[_Reading]:
    waiting = queries.find_own(sources, key=key)
    totals = [found.total for found in waiting if found.source.counted_in]
    shares = (most for most in range(LEAST_READ, room) if sum(min(total, most) for total in totals) >= room)
    share = next(shares, room)
    return [_reading(found, _limit(found, room, share)) for found in waiting]


def _limit(found: queries.OpenTasks, room: int, share: int) -> int:
    source = found.source
    if source.late_verb:  # only a loaded row shows whether it needs a reminder (督促)
        return found.total
    if not source.counted_in:
        return room * LEAST_READ // ROWS
    return room if source.is_legal or source.priority is Priority.PROMPT else share


def _reading(found: queries.OpenTasks, limit: int) -> _Reading:
    source = found.source
    if manager_tasks.is_watched(source):
        return _watched_reading(found, limit)
    is_left_to_staff = manager_tasks.is_left_to_staff(source)
    if is_left_to_staff and source.counted_in:  # read all tasks, because any of them may be late
        limit = found.total
    rows = sorted((row_for(source, task, rank) for rank, task in enumerate(found.read(limit))), key=urgency)
    if is_left_to_staff:
        rows = [manager_tasks.as_seen_by_head(row) for row in rows]
    departments = []
    if found.items and found.total > MANY:
        prefetch_departments(found.items)
        departments = [source.department_of(item) for item in found.items]
    own = Batch(source, [row for row in rows if not row.task.is_awaited], departments=departments)
    awaited = Batch(source, [row for row in rows if row.task.is_awaited])
    unread = range(len(rows), found.total)
    if source.counted_in:
        return _Reading(split_by_week(own._replace(unread=unread)), awaited)
    return _Reading(split_by_week(own), awaited._replace(unread=unread))


def _watched_reading(found: queries.OpenTasks, limit: int) -> _Reading:
    """Return the rows that the privacy office's head sees of one task source: only the urgent legal ones.

    These are late or near legal deadlines, and pressing legal duties. At most `limit` tasks are read.
    """
    source = found.source
    rows = (row_for(source, task, rank) for rank, task in enumerate(found.read(limit)))
    pressing = (row for row in rows if row.tier is Tier.LEGAL or row.is_pressing_duty)
    near = [manager_tasks.as_seen_by_office_head(row) for row in pressing if not row.task.is_awaited]
    unread = range(limit, found.total) if len(near) == limit else ()
    return _Reading([Batch(source, near, unread)], Batch(source, []))


def find_summary_row(inbox: Inbox, code: str, key: str) -> WorklistRow | None:
    """Return the inbox row that summarizes many tasks of the source `code`, or None if there is no such row.

    Prefer the row whose first task has `key`. That task may have been completed since the link was made.
    """
    rows = [row for pile in inbox for row in pile.rows if row.folded and row.source.code == code]
    return min(rows, key=lambda row: row.task.key != key, default=None)


def tasks_by_department(
    user: User, day: date, code: str, department: str = "", folded: WorklistRow | None = None
) -> list[tuple[str, list[WorklistRow]]]:
    """Return the user's tasks from the sources with `code` as (department name, rows) pairs, most urgent first.

    `department` limits the result to one department, and `folded` to the tasks that this summary row covers.
    """
    sources = [source for source in queries.sources_offered_to(user, day) if source.code == code]
    ranks = None
    if folded:
        sources = [source for source in sources if source.key == folded.source.key]
        ranks = set(folded.folded)
    rows: dict[str, list[WorklistRow]] = defaultdict(list)
    for found in queries.find(sources):
        pairs = found.read_all()
        prefetch_departments(item for item, _task in pairs)
        for rank, (item, task) in enumerate(pairs):
            name = found.source.department_of(item)
            if task and department in ("", name) and (ranks is None or rank in ranks):
                rows[name].append(row_for(found.source, task, rank))
    groups = [(name, sorted(group, key=urgency)) for name, group in rows.items()]
    return sorted(groups, key=lambda group: urgency(group[1][0]))
