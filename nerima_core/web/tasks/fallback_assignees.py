"""Reassigns the tasks of a section (課) that lacks user accounts.

They go to the department head if there is no clerk, and to the privacy office if nobody in the section can take them.
"""

from copy import copy
from dataclasses import replace
from functools import cache
from typing import Any

from django.db.models import Exists, Model, OuterRef, Q, QuerySet, Value

from nerima_core.organization import rules
from nerima_core.organization.charge_holders import unstaffed
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.delegated_actions import OFFICE_FALLBACK_ACTIONS
from nerima_core.web.tasks.sources import Task, TaskSource

IN_ITS_PLACE = "担当する課にアカウントがないため、代わりに入力します。"
NOBODY_MAY = "担当する課に、この処理ができるアカウントがありません。管理者による登録を待っています。"


def awaiting_account(task: Task) -> Task:
    """Return a copy of the task, marked as waiting for the administrator to register an account.

    The administrator has a separate task for that (`administration.account_tasks`).
    """
    return replace(task, detail=f"{NOBODY_MAY}　{task.detail}", step_url="", is_awaited=True, is_unattended=True)


class FallsToHead(TaskSource):
    """A task source mixin that gives a clerk's tasks to the department head if the section has no clerk.

    `register` adds it to each source whose `roles` include the clerk but not the head, unless the source selects its
    tasks in Python (`is_computed`).
    """

    def is_offered(self) -> bool:
        is_head = Role.HEAD in self.user.roles_today and self.user.roles_today.isdisjoint(self.except_roles)
        return super().is_offered() or (is_head and self.may(self.actions))

    def own_rows(self) -> QuerySet:
        rows = super().own_rows()
        return rows if super().is_offered() else rows.filter(rows.model.owned_by(unstaffed([Role.CLERK], self.day)))


class FallsToOffice(TaskSource):
    """A task source mixin that gives tasks to the privacy office if no account in their section can take them.

    `register` adds it to each source that has an action in `OFFICE_FALLBACK_ACTIONS`, unless the source selects its
    tasks in Python (`is_computed`).
    """

    is_for_calendar = False

    def is_offered(self) -> bool:
        return self._is_office() or super().is_offered()

    def _is_office(self) -> bool:
        """Return whether the user is privacy office staff, other than a sole officer, who acts for every department
        anyway.
        """
        return Role.OFFICE in self.user.roles_today and not any(one.is_proxy for one in self.user.assignments_today)

    def own_rows(self) -> QuerySet:
        if not self._is_office():
            return super().own_rows()
        rows = self.rows()
        own = Q(pk__in=super().own_rows().values("pk") if super().is_offered() else [])
        return rows.filter(own | rules.unattended(rows.model, self.actions))

    def can_be_blocked(self) -> bool:
        return self._is_office() and not all(map(_is_open_to_office, self.actions))

    def blocked_rows(self) -> QuerySet:
        rows = self.rows()
        blocked = rows.filter(rules.unattended(rows.model, self.actions))
        if not self.may(self.actions):
            return blocked
        return blocked.exclude(pk__in=self.permitted(rows, self.actions).values("pk"))

    def calendar_items(self) -> QuerySet:
        """Return the calendar's items without the costly annotations that say whose task each is, which dates do not
        need.
        """
        source = copy(self)
        source.is_for_calendar = True
        found: QuerySet = super(FallsToOffice, source).calendar_items()
        return found

    def read(self, rows: QuerySet) -> QuerySet:
        if self._is_office() and not self.is_for_calendar:
            same = rows.model._default_manager.filter(pk=OuterRef("pk"))
            rows = rows.annotate(
                is_unattended=Exists(same.filter(rules.unattended(rows.model, self.actions))),
                is_permitted=Exists(self.permitted(same, self.actions)) if self.may(self.actions) else Value(False),
            )
        found: QuerySet = super().read(rows)
        return found

    def tasks(self, items: list[Any]) -> list[Task]:
        pairs = zip(items, super().tasks(items), strict=True)
        return [self._taken_over(item, task) if getattr(item, "is_unattended", False) else task for item, task in pairs]

    def _taken_over(self, item: Model, task: Task) -> Task:
        if not getattr(item, "is_permitted", False):
            return awaiting_account(task)
        source = copy(self)
        source.is_standing_in = True
        task = source.task(item)
        return replace(task, detail=f"{IN_ITS_PLACE}　{task.detail}", is_unattended=True)


def _is_open_to_office(action: str) -> bool:
    """Return whether the privacy office may take `action` in place of a section (課) that has no user accounts.

    It must be allowed in every state in which the section's head would be.
    """
    grants = rules.RULES[action].grants
    office = grants.get(Role.OFFICE)
    if office is None or office.scope not in (rules.Scope.WARD, rules.Scope.UNSTAFFED):
        return False
    return office.states is rules.ANY or office.states == grants.get(Role.HEAD, office).states


@cache
def with_fallback(source: type[TaskSource], actions: tuple[str, ...]) -> type[TaskSource]:
    """Return the to-do source, subclassed if needed so that the head or the office gets an unstaffed section's to-dos.

    The subclass has the same name. A source that selects its to-dos in Python (`is_computed`) is returned unchanged,
    because it assigns them itself.
    """
    bases: list[type[TaskSource]] = [] if OFFICE_FALLBACK_ACTIONS.isdisjoint(actions) else [FallsToOffice]
    if Role.CLERK in source.roles and Role.HEAD not in source.roles:
        bases.append(FallsToHead)
    if source.is_computed or not bases:
        return source
    return type(source.__name__, (*bases, source), {"__module__": source.__module__})
