"""Adapts tasks for heads: those that a department head leaves to staff, and those that the office's head monitors."""

from copy import copy
from dataclasses import replace
from datetime import date
from functools import partial

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Assignment, Role
from nerima_core.organization.models.users import in_service
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.delegated_actions import ASSIGNED_WORK_ACTIONS
from nerima_core.organization.roles import Post
from nerima_core.web.tasks import TaskSource
from nerima_privacy.home.worklist.rows import Tier, WorklistRow

_STAFF: ResultCache[set[tuple[int, str]]] = ResultCache()


def is_left_to_staff(source: TaskSource) -> bool:
    """Return whether the user gets this source's tasks only as a department head, and has staff who get them too.

    Every department that the user heads must have such staff. It is False for a user who gets them as a head's proxy.
    """
    if Role.HEAD not in source.user.roles_today:
        return False
    roles = _staff_roles(source)
    held = [
        assignment
        for action in source.actions
        for assignment in source.user.assignments_for(action)
        if assignment.role in Role.values
    ]
    if not (roles and held) or any(assignment.role != Role.HEAD or assignment.is_proxy for assignment in held):
        return False
    read = partial(_STAFF.get, source.day, partial(_staff, source.day), source.trail)
    staff = source.shared("staff", read)
    return all(any((assignment.department_id, role) in staff for role in roles) for assignment in held)


def _staff_roles(source: TaskSource) -> set[str]:
    roles = set(source.staff_roles)
    if not ASSIGNED_WORK_ACTIONS.keys().isdisjoint(source.actions):
        roles.add(Role.IT)
    granted = {role for action in source.actions for role in RULES[action].grants}
    return roles & granted & set(source.roles or granted)


def _staff(day: date) -> set[tuple[int, str]]:
    assignments = Assignment.objects.as_of(day).filter(in_service("user__"))
    return set(assignments.order_by().values_list("department", "role").distinct())


def as_seen_by_head(row: WorklistRow) -> WorklistRow:
    """Return the row marked as awaited from the staff, for a department head's home page.

    The row is unchanged if the task is late, concerns the head directly, or has a legal deadline that is near.
    """
    if row.task.is_awaited or row.task.concerns_head or row.days < 0 or row.tier is Tier.LEGAL:
        return row
    detail = f"課の担当者が対応します。　{row.task.detail}"
    return row._replace(task=replace(row.task, is_awaited=True, detail=detail))


def watched_by_office_head(source: TaskSource) -> TaskSource | None:
    """Return a copy of the task source with which the privacy office's head monitors tasks that are legal duties.

    The head sees them without acting on them. Return None if the user is not that head, or the source has no
    `head_action`.
    """
    if not source.head_action or Post.OFFICE_HEAD not in source.user.roles_today:
        return None
    watched = copy(source)
    watched.actions = (source.head_action,)
    watched.is_last_step = True  # so that the head's own approval (決裁) comes first in the case's row
    return watched


def is_watched(source: TaskSource) -> bool:
    return source.actions == (source.head_action,)


def as_seen_by_office_head(row: WorklistRow) -> WorklistRow:
    detail = f"担当者の処理：{row.task.verb}"
    verb = f"{row.task.duty}の状況を確認する" if row.task.duty else "担当者に状況を確認する"
    task = replace(row.task, verb=verb, detail=detail, button="状況を確認", step_url="")
    return row._replace(task=task)


def with_approvals_for_duties(rows: list[WorklistRow]) -> list[WorklistRow]:
    """Merge two rows of the office head's task list: a legal duty that they monitor, and approving its document.

    The approval's row remains. It takes over the duty's name, and its deadline unless that is later than its own.
    """
    own_keys = {row.task.key for row in rows if not is_watched(row.source)}
    duties = {key: row for row in rows if is_watched(row.source) for key in row.task.approvals if key in own_keys}
    others = [row for row in rows if not (is_watched(row.source) and duties.keys() & row.task.approvals)]
    return [_for_duty(row, duties[row.task.key]) if row.task.key in duties else row for row in others]


def _for_duty(approval: WorklistRow, duty: WorklistRow) -> WorklistRow:
    task = replace(approval.task, duty=duty.task.duty)
    if duty.task.countdown is None or duty.days > approval.days:
        return approval._replace(task=task)
    task = replace(task, day=duty.task.day, countdown=duty.task.countdown)
    return approval._replace(task=task, days=duty.days, target=None)
