"""The misfits on the home: a line for each row or cause, and one for all that came in so from the former register."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy

from common.countdown import Countdown
from organization.models import Role
from registry.misfits import queries
from registry.misfits.rules import CHANGE, OFFICE, Misfit
from registry.models import Dismissal
from web.tasks import Task, TaskSource


class Line(NamedTuple):
    """`is_own`: the user's task, and not only watched."""

    is_own: bool
    task: Task
    department: str = ""


class Misfits(TaskSource):
    """Those of the user's departments, and those that the office settles."""

    code, title, order = "misfits", "台帳の点検", 125
    verb, button = "記録を現状に合わせる", "確認"
    actions, list_url = ("dismiss_misfit",), reverse_lazy("misfit_list")
    counted_in: str | None = "misfit_list"
    is_computed, memo = True, code
    queryset, has_rows = Dismissal.objects.none(), False  # the rules have the rows

    def own_rows(self) -> QuerySet:
        return self.rows()

    def read(self, rows: QuerySet) -> list[Line]:
        own, is_office = queries.own_departments(self.user), Role.OFFICE in self.user.roles_today
        together: dict[tuple[bool, str], list[Misfit]] = defaultdict(list)
        for one in queries.of_user(self.user, self.day, self.shared("trail", dict)):
            if one.dismissal is None:
                is_own = any(department.pk in own for department in one.departments)
                is_own |= is_office and (one.for_office or not one.departments)
                is_repeated = one.rule.has_other_task if is_own else one.is_submitted
                if not is_repeated:
                    together[is_own, _line_key(one)].append(one)
        for (mine, key), its in list(together.items()):
            if key and len(urls := {one.url for one in its}) == 1 and key not in urls:  # the only row of its cause
                together[mine, its[0].url] += together.pop((mine, key))
        waited_for = {CHANGE} if is_office else {CHANGE, OFFICE}
        lines = [
            Line(mine, _task(its, self.day, waited_for), _department(its)) if url else Line(mine, _summary(its))
            for (mine, url), its in together.items()
        ]
        # The summary is never cut off, and the nearest deadlines follow it.
        return sorted(lines, key=lambda one: (bool(one.task.day), (one.task.countdown and one.task.day) or date.max))

    def is_pressing(self, item: Line) -> bool:
        return item.is_own

    def task(self, row: Line) -> Task:
        return row.task


class WatchedMisfits(Misfits):
    """The office sees those of all departments."""

    code, title, roles = "watched_misfits", "所管課が対応する台帳の点検", [Role.OFFICE]
    late_verb, late_button = "所管課に対応を督促する", "確認"
    counted_in = None

    def is_pressing(self, item: Line) -> bool:
        return not item.is_own


def _line_key(misfit: Misfit) -> str:
    if misfit.is_inherited:
        return ""
    return reverse("misfit_list", query={"cause": misfit.cause.key}) if misfit.cause else misfit.url


def _department(misfits: Sequence[Misfit]) -> str:
    """Empty where they are of several."""
    names = {one.department_names for one in misfits}
    return names.pop() if len(names) == 1 else ""


def _task(misfits: Sequence[Misfit], day: date, waited_for: set[str]) -> Task:
    first = misfits[0]
    detail = f"{first.department_names}　{''.join(one.words for one in misfits)}".strip()
    dated = [one.since for one in misfits if one.since and (one.rule.is_deadline or one.since > day)]
    due = min(dated) - timedelta(days=1) if dated else None
    state, countdown = ("submitted", first.rule.label), Countdown.to(due, day) if due else None
    is_awaited = all(one.waits_for in waited_for for one in misfits)
    task = Task(first.title, first.url, detail, state, due or first.since, countdown, is_awaited=is_awaited)
    if first.cause is None or (count := len({one.url for one in misfits})) == 1:
        return task
    detail = f"{_department(misfits)}　{first.title}　ほか{count - 1:,}件".strip()
    return replace(task, title=f"{first.cause.title}（{count:,}件）", url=_line_key(first), detail=detail)


def _summary(misfits: Sequence[Misfit]) -> Task:
    url, count = reverse("misfit_list", query={"state": "migrated"}), len(misfits)
    detail = misfits[0].title + (f"　ほか{count - 1:,}件" if count > 1 else "")
    return Task(f"移行した記録の確認（{count:,}件）", url, detail, ("migrated", "移行"))
