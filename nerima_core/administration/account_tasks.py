"""The administrator's to-do for cases that are stuck because no user in a department (課) can take the next step."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Model, QuerySet
from django.urls import reverse

from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_core.organization.models.departments import successors_on
from nerima_core.organization.models.users import in_service
from nerima_core.web.tasks import Task, TaskSource, queries
from nerima_core.web.tasks.registry import sources_for


@dataclass
class Vacancy:
    """A role that no user has in a department, with the rows and tasks that are blocked by its absence."""

    department: Department
    role: Role
    blocked: list[Model] = field(default_factory=list)
    tasks: list[Task] = field(default_factory=list)
    kinds: set[str] = field(default_factory=set)


class MissingAccounts(TaskSource):
    """A to-do for the administrator for each department and role whose lack of a user blocks a case.

    The task names only the kinds of the blocked cases, because an administrator may not read the cases.
    """

    code = "missing_accounts"
    title = "アカウントがない課"
    order = 139
    verb = "利用者と担当を登録する"
    button = "登録"
    assumed_days = 3
    actions = ("edit_organization",)
    counted_in = "people_list"
    is_computed = True
    has_rows = False
    queryset = Assignment.objects.none()

    def read(self, rows: QuerySet) -> list[Vacancy]:
        # Search as a privacy office user: a step that the office may take on a department's behalf is not blocked.
        offices = Assignment.objects.as_of(self.day).filter(in_service("user__"), role=Role.OFFICE)
        office = offices.select_related("user", "department__parent").order_by("pk").first()
        if office is None:
            return []
        vacancies: dict[tuple[int, Role], Vacancy] = {}
        for source, row, task in _blocked_tasks(office.user, self.day):
            department = _department_or_successor(source.acting_department(row) or office.department, self.day)
            role = source.acting_role(row)
            vacancy = vacancies.setdefault((department.pk, role), Vacancy(department, role))
            vacancy.blocked.append(row)
            vacancy.tasks.append(task)
            vacancy.kinds.add(source.title)
        return list(vacancies.values())

    def task(self, row: Vacancy) -> Task:
        deadline = min((task.day for task in row.tasks if task.countdown and task.day), default=None)
        return Task(
            f"{row.department.full_name}（{row.role.label}）",
            reverse("admin:organization_assignment_add", query={"department": row.department.pk, "role": row.role}),
            f"{'、'.join(sorted(row.kinds))}を処理できる利用者がいません。",
            ("waiting", "未登録"),
            day=deadline,
            countdown=self.countdown(deadline) if deadline else None,
            since=min((task.since for task in row.tasks if task.since), default=None),
        )


def _blocked_tasks(officer: User, day: date) -> Iterator[tuple[TaskSource, Model, Task]]:
    sources = [source for source in sources_for(officer, day) if source.is_on() and source.can_be_blocked()]
    for found in queries.find_blocked(sources):
        for row, task in found.read_all():
            if task:
                yield found.source, row, task


def _department_or_successor(department: Department, day: date) -> Department:
    if day < (department.valid_to or date.max):
        return department
    return next(iter(successors_on(department, day)), department)
