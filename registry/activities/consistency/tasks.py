"""Task sources for inconsistencies: one task per row or cause, and one for all those inherited by migration."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple, cast

from django.db.models import Model, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.common.countdown import Countdown
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Priority, Task, TaskSource
from nerima_core.web.tasks.keys import case_key_of
from nerima_core.web.tasks.start_dates import local_day
from registry.activities.consistency import queries
from registry.activities.consistency.rules import CHANGE, OFFICE, Inconsistency
from registry.activities.models import Dismissal


class InconsistencyTask(NamedTuple):
    """A home page task for one or more inconsistencies. `is_own` is False if the user only watches it."""

    is_own: bool
    task: Task
    department: str = ""
    row: Model | None = None  # the inconsistent entry, if the task is about only one


class InconsistencyTasks(TaskSource):
    """The task source for the inconsistencies that the user's departments, or the user as office staff,
    must resolve.
    """

    code, title, order = "misfits", "台帳の点検", 125
    verb = "台帳の不備を解消する"
    button = "不備を確認"
    actions, list_url = ("dismiss_misfit",), reverse_lazy("misfit_list")
    counted_in: str | None = "misfit_list"
    is_computed, memo = True, code
    queryset, has_rows = Dismissal.objects.none(), False  # the rules supply the rows
    kept_with = __name__
    is_personal = False

    def read(self, rows: QuerySet) -> list[InconsistencyTask]:
        own, is_office = queries.own_departments(self.user), Role.OFFICE in self.user.roles_today
        together: dict[tuple[bool, str], list[Inconsistency]] = defaultdict(list)
        for misfit in queries.of_user(self.user, self.day, self.trail):
            if side := queries.task_side(self.user, own, misfit):
                together[side == queries.OWN, _line_key(misfit, side)].append(misfit)
        for (mine, key), group in list(together.items()):
            if key and len(urls := {one.url for one in group}) == 1 and key not in urls:  # the cause has only one row
                together[mine, group[0].url] += together.pop((mine, key))
        waited_for = {CHANGE} if is_office else {CHANGE, OFFICE}
        lines = [
            InconsistencyTask(
                mine, _task(group, url, self.day, waited_for, is_own=mine), _department(group), _only_row(group)
            )
            if url
            else InconsistencyTask(mine, _summary(group, mine))
            for (mine, url), group in together.items()
        ]
        return sorted(lines, key=_sort_key)

    def is_pressing(self, item: InconsistencyTask) -> bool:
        return item.is_own

    def task(self, row: InconsistencyTask) -> Task:
        return row.task

    def outside_name(self, item: InconsistencyTask) -> str:
        return self.harmless_names.of(item.row)

    def reminded_url(self, task: Task) -> str:
        return task.url.partition("&task=")[0]


class WatchedInconsistencyTasks(InconsistencyTasks):
    """The task source through which the privacy office watches the inconsistencies that departments must resolve."""

    code, title, roles = "watched_misfits", "所管課が対応する台帳の点検", [Role.OFFICE]
    late_verb = "所管課に対応を督促する"
    late_button = "状況を確認"
    counted_in = None

    def is_pressing(self, item: InconsistencyTask) -> bool:
        return not item.is_own


def _sort_key(line: InconsistencyTask) -> tuple[bool, bool, date]:
    """Return a sort key for tasks about inconsistencies: the undated summary task, then legal duties, then by day.

    That order keeps the first two from being cut off the list.
    """
    task = line.task
    return bool(task.day), task.priority is not Priority.PROMPT, task.day or date.max


def _line_key(misfit: Inconsistency, side: str) -> str:
    if misfit.is_inherited:
        return ""
    return reverse("misfit_list", query={"cause": misfit.cause.key, "task": side}) if misfit.cause else misfit.url


def _only_row(misfits: Sequence[Inconsistency]) -> Model | None:
    return misfits[0].row if len({misfit.url for misfit in misfits}) == 1 else None


def _department(misfits: Sequence[Inconsistency]) -> str:
    """Return the department names that all the inconsistencies share, or "" if they differ."""
    names = {one.department_names for one in misfits}
    return names.pop() if len(names) == 1 else ""


def _task(misfits: Sequence[Inconsistency], url: str, day: date, waited_for: set[str], *, is_own: bool) -> Task:
    first = misfits[0]
    detail = f"{first.department_names}　{''.join(one.words for one in misfits)}".strip()
    deadlines = [misfit for misfit in misfits if misfit.rule.is_deadline]
    earliest = min(deadlines or misfits, key=_due)
    due = _due(earliest)
    is_ahead = due >= day and any(misfit.rule.is_foreseen and _due(misfit) == due for misfit in misfits)
    state = "submitted", first.rule.label
    is_awaited = all(one.waits_for in waited_for for one in misfits)
    task = Task(first.title, first.url, detail, state, due, is_awaited=is_awaited, target=due)
    if is_own and len({misfit.rule.verb for misfit in misfits}) == 1:
        task = replace(task, verb=first.rule.verb, button=first.rule.button)
    if _has_legal_duty(misfits):
        task = replace(task, priority=Priority.PROMPT)
    if deadlines or is_ahead:
        task = replace(task, countdown=Countdown.to(due, day))
    if first.cause is None or len({misfit.url for misfit in misfits}) == 1:
        return replace(task, case=case_key_of(first.row, first.rule.case_field))
    count = len(misfits)
    detail = f"{_department(misfits)}　{earliest.title}　ほか{count - 1:,}件".strip()
    return replace(task, title=f"{first.cause.title}（{count:,}件）", url=url, detail=detail)


def _has_legal_duty(misfits: Sequence[Inconsistency]) -> bool:
    return any(misfit.rule.is_legal_duty for misfit in misfits)


def _due(misfit: Inconsistency) -> date:
    since = cast(date, misfit.since)  # only a mere warning has none, and that is not a task
    if misfit.rule.is_deadline or misfit.rule.is_foreseen:
        return since - timedelta(days=1)
    return min(since + timedelta(days=InconsistencyTasks.assumed_days), misfit.needed_by or date.max)


def _summary(misfits: Sequence[Inconsistency], is_own: bool) -> Task:
    url = reverse("misfit_list", query={"state": "migrated", "task": queries.OWN if is_own else queries.WATCHED})
    count = len(misfits)
    since = min(filter(None, (local_day(getattr(misfit.row, "entered_at", None)) for misfit in misfits)), default=None)
    detail = misfits[0].title + (f"　ほか{count - 1:,}件" if count > 1 else "")
    priority = Priority.PROMPT if _has_legal_duty(misfits) else Priority.HOUSEKEEPING
    return Task(f"移行した記録の確認（{count:,}件）", url, detail, ("migrated", "移行"), since=since, priority=priority)
