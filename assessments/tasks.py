"""What waits of 特定個人情報保護評価."""

from collections.abc import Iterator
from dataclasses import replace

from django.db.models import QuerySet
from django.urls import reverse_lazy

from assessments.listing import by_urgency
from assessments.models import AssessedWork
from assessments.points import PointKind
from assessments.standing import Standing, standings
from assessments.steps import Progress
from organization.models import Role
from organization.permissions.assessments import ASSESSMENTS
from web.steps import awaited, current
from web.tasks import Calendar, Due, Task, TaskSource, department_names, register


@register
class Assessments(TaskSource):
    """What is overdue, due soon or to be done now; the calendar has every day."""

    code, title, order = "assessments", "特定個人情報保護評価", 80
    verb, button = "評価の手続を進める", "確認"
    actions, roles = ("view_assessedwork",), [Role.CLERK, Role.HEAD, Role.OFFICE]
    counted_in, list_url = "assessed_work_list", reverse_lazy("assessed_work_list", query={"state": "pressing"})
    name = "{row.name}"
    is_computed, memo = True, code
    calendar = Calendar("assessments", title, 120, actions=actions)

    def rows(self) -> QuerySet:
        return AssessedWork.objects.as_of(self.day)

    def read(self, rows: QuerySet) -> list[Standing]:
        return by_urgency(standings(rows, self.day), self.day)

    def is_pressing(self, item: Standing) -> bool:
        return any(point.is_pressing(self.day) for point in item.points)

    def task(self, row: Standing) -> Task:
        point = row.points[0]
        steps = Progress(row, {action for action in ASSESSMENTS if self.may([action])}, self.day).steps()
        step = current(steps) or awaited(steps)
        # The words of a running round may name a later step.
        duty = row.running.kind_words if row.running and point.kind == PointKind.STEP else point.words
        detail = "　".join(filter(None, [row.departments, duty, f"つぎの処理：{step.title}" if step else ""]))
        task = self.line(row.work, detail=detail, state=("accepted", str(point.kind.label)), day=point.last)
        return replace(task, step_url=step.button.url, button=step.button.label) if step and step.button else task

    def dates(self, row: Standing) -> Iterator[Due]:
        shares = row.work.shares  # type: ignore[attr-defined]  # prefetched by `standings`
        sharing = [name for share in shares for name in department_names(share) or [share.name]]
        for point in row.points:
            title, part = f"{row.work.name}：{point.words}", f"{point.kind} {point.action}"
            yield from self.entry(row.work, day=point.last, title=title, departments=sharing, part=part)
