"""Merges tasks into home page rows: one row per case, and one summary row for many tasks of one kind."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple
from urllib.parse import urlencode

from django.urls import reverse

from nerima_core.web.tasks import Priority, TaskSource
from nerima_core.web.tasks.sources import MANY
from nerima_privacy.home.worklist.manager_tasks import with_approvals_for_duties
from nerima_privacy.home.worklist.rows import Tier, WorklistRow, urgency

ROWS = 50
LEAST_SHOWN = 2  # rows per source, so that a long source hides no other


class Batch(NamedTuple):
    """The rows that one task source contributes to a `RowGroup`."""

    source: TaskSource
    rows: list[WorklistRow]  # the most urgent first
    unread: Sequence[int] = ()  # the ranks of the tasks that were counted but not loaded
    departments: Sequence[str] = ()  # department names indexed by rank, if known


@dataclass(frozen=True)
class RowGroup:
    """The task rows shown on the home page, and in `rest` the number of further tasks per source."""

    rows: list[WorklistRow]
    rest: Counter[TaskSource]

    @property
    def more(self) -> int:
        return self.rest.total()

    @property
    def total(self) -> int:
        return sum(row.size for row in self.rows) + self.more

    @cached_property
    def current(self) -> RowGroup:
        """The rows that the home page shows directly, outside its collapsed sections, as a RowGroup.

        It keeps the counts of tasks omitted for lack of room (`rest`).
        """
        return RowGroup([row for row in self.rows if row.is_current], self.rest)

    @property
    def urls(self) -> list[tuple[str, str]]:
        """The (page URL, form URL) of each row's task, for the rows that leave the home page after one form is
        submitted.

        Summary rows and rows with further tasks are left out.
        """
        rows = [row for row in self.rows if not (row.folded or row.following or row.source.has_further_steps)]
        return [(row.task.url, row.task.step_url) for row in rows]

    @property
    def lists(self) -> dict[str, str]:
        """A dict from URL to title of the list pages that have the tasks not shown."""
        return {str(source.list_url): source.title for source in self.rest if source.list_url}


def split_by_week(batch: Batch) -> list[Batch]:
    """Split one source's tasks into this week's, later ones and undated chores, so that no summary row mixes them.

    A source returns its most urgent tasks first, so those counted but not loaded join the part with the last one
    loaded.
    """
    parts: dict[tuple[bool, bool], list[WorklistRow]] = defaultdict(list)
    for row in batch.rows:
        parts[row.is_current, row.priority is Priority.HOUSEKEEPING].append(row)
    if len(parts) <= 1:
        return [batch]
    *others, last = sorted(parts.values(), key=_last_rank)
    return [*(batch._replace(rows=rows, unread=()) for rows in others), batch._replace(rows=last)]


def _last_rank(rows: list[WorklistRow]) -> int:
    """Return the last position that any of `rows` has in its task source's order, or -1 if no row counts.

    A task for a referral (照会) or its answer that has reached the user does not count. It is shown whatever its due
    day, so it says nothing about the tasks after it.
    """
    return max((row.rank for row in rows if not row.task.is_handed_over), default=-1)


def build_row_group(batches: Sequence[Batch], room: int) -> RowGroup:
    """Merge the batches into home page rows, most urgent first, and limit the ordinary rows to `room`.

    The tasks of one case share a row, and many tasks of one source become a summary row.
    """
    by_case: dict[str, list[WorklistRow]] = defaultdict(list)
    rest: Counter[TaskSource] = Counter()
    long_batches = []
    for batch in batches:
        single = batch.rows
        if foldable := _rows_to_summarize(batch):
            long_batches.append(batch._replace(rows=foldable))
            single = [row for row in batch.rows if _keeps_its_row(row, batch)]
        else:
            rest[batch.source] += len(batch.unread)
        for row in single:
            by_case[row.task.case].append(row)
    rows = []
    for batch in long_batches:
        left = []
        for row in batch.rows:
            if row.task.case in by_case:
                by_case[row.task.case].append(row)
            else:
                left.append(row)
        if left:
            rows.append(_summary_row(batch._replace(rows=left), room))
        else:
            rest[batch.source] += len(batch.unread)
    for of_case in by_case.values():
        rows += _case_rows(with_approvals_for_duties(of_case))
    return _limit_rows(rows, rest, room)


def _limit_rows(rows: list[WorklistRow], rest: Counter[TaskSource], room: int) -> RowGroup:
    """Return a RowGroup with at most `room` ordinary rows, and count the tasks of the dropped rows in `rest`.

    Tasks to do at once (such as legal duties), work sent back for correction and rows in collapsed sections are kept
    besides, unless they wait for somebody else.
    """
    kept: list[WorklistRow] = []
    others: list[WorklistRow] = []
    for row in rows:
        can_be_cut = row.task.is_awaited or (row.is_current and not row.is_prompt and not row.is_returned)
        (others if can_be_cut else kept).append(row)
    others.sort(key=lambda row: (row.rank >= LEAST_SHOWN and not row.folded, urgency(row)))
    for row in others[room:]:
        rest[row.source] += row.size
    return RowGroup(sorted(kept + others[:room], key=urgency), +rest)


def _case_rows(rows: list[WorklistRow]) -> list[WorklistRow]:
    """Merge one case's rows into the row of its most urgent task, plus a row for each other pressing legal duty.

    A task that two sources list appears once, with the deadline of either. It counts as this week's if either does.
    """
    deeds: list[WorklistRow] = []
    for row in sorted(rows, key=lambda row: (row.task.countdown is None, not row.source.is_legal, row.source.order)):
        twin = next((place for place, deed in enumerate(deeds) if _is_same_task(row, deed)), None)
        if twin is None:
            deeds.append(row)
        elif row.is_current and not deeds[twin].is_current:
            deeds[twin] = deeds[twin]._replace(task=replace(deeds[twin].task, begins_on=row.source.day))
    first, *others = sorted(deeds, key=_place_in_case)
    following = [row for row in others if not row.is_pressing_duty]
    return [first._replace(following=following), *(row for row in others if row.is_pressing_duty)]


def _place_in_case(row: WorklistRow) -> tuple[object, ...]:
    return not row.is_current, row.priority is Priority.HOUSEKEEPING, row.source.is_last_step, urgency(row)


def _is_same_task(row: WorklistRow, other: WorklistRow) -> bool:
    return row.source is not other.source and row.task.key == other.task.key


def _keeps_its_row(row: WorklistRow, batch: Batch) -> bool:
    """Return whether a task keeps its own home page row when the others of its source merge into a summary row.

    Tasks with a near legal deadline, and work sent back for correction, always do. So do tasks that the user must do at
    once (`Priority.PROMPT`), unless their source has that priority and more tasks than the page loads: an import can
    create the same legal duty for hundreds of files.
    """
    if row.tier is Tier.LEGAL or row.is_returned:
        return True
    return row.is_prompt and not row.task.is_awaited and not (batch.unread and row.source.priority is Priority.PROMPT)


def _rows_to_summarize(batch: Batch) -> list[WorklistRow]:
    """Return the rows of one task source to merge into a summary row on the home page, or [] if they are too few.

    Two are enough if their departments have no user account, and one is enough if more tasks were counted than loaded.
    """
    rows = [row for row in batch.rows if not _keeps_its_row(row, batch)]
    most = 1 if _is_unattended(batch) else MANY
    if len(rows) <= most and not batch.unread:
        return []
    return rows


def _is_unattended(batch: Batch) -> bool:
    return all(row.task.is_unattended for row in batch.rows)


def _summary_row(batch: Batch, room: int) -> WorklistRow:
    """Return one summary row for the batch, ranked as its most urgent task and linking to a list of its tasks.

    A batch of a single task gives that task's own row.
    """
    first = batch.rows[0]
    ranks = [*(row.rank for row in batch.rows), *batch.unread]
    if len(ranks) == 1:
        return first
    query = {"source": batch.source.code, "row": first.task.key}
    if room > ROWS:
        query["more"] = "1"
    url = reverse("home", query=query)
    task = replace(
        first.task,
        title=f"{first.task.title}　ほか{len(ranks) - 1:,}件",
        url=url,
        step_url="",
        button=f"{len(ranks):,}件を表示",
        detail="担当する課に、処理できるアカウントがありません。" if _is_unattended(batch) else "",
    )
    return first._replace(task=task, folded=ranks, departments=_department_counts(batch, ranks, url))


def _department_counts(batch: Batch, ranks: list[int], url: str) -> list[tuple[str, int, str]]:
    if not batch.departments:
        return []
    counts = Counter(batch.departments[rank] for rank in ranks)
    if len(counts) == 1:
        return []
    return [(name, count, f"{url}&{urlencode({'department': name})}") for name, count in counts.most_common() if name]
