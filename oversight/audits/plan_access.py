"""Decide who may plan, cancel or staff an audit.

The audited department may not, except its privacy office staff, with a reason, if nobody outside it can.
"""

from datetime import date
from enum import Enum, auto

from django.utils import timezone

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Department, Role, User
from oversight.audits.independence import own_departments, same_work

PLAN_ACTIONS = ("edit_audit", "name_auditor", "remove_auditor", "drop_audit")


class PlanAccess(Enum):
    """Whether a user with the permission to plan audits may change one audit: freely, with a reason, or not at all."""

    FREE = auto()
    WITH_REASON = auto()
    REFUSED = auto()


class OwnAuditPlan(DomainError):
    """Raised when a member of the audited department tries to change the audit's plan, which an outsider must do."""

    default_message = (
        "自課の監査は、計画とその変更、監査員の指名・取消しおよび取りやめができません。"
        "監査対象の課に属さない担当者に依頼してください。"
    )


def plan_access(department: Department, actor: Actor, day: date) -> PlanAccess:
    """Return whether `actor` may plan the department's audit or change that plan, and whether that needs a reason."""
    if not isinstance(actor, User):
        return PlanAccess.FREE
    audited = same_work(department, day)
    if audited.isdisjoint(own_departments(actor)):
        return PlanAccess.FREE
    if Role.OFFICE not in actor.roles_today or has_outside_planner(department, day):
        return PlanAccess.REFUSED
    return PlanAccess.WITH_REASON


def require_plan_access(department: Department, actor: Actor, action: str, reason: str) -> None:
    """Keep a department from steering its own audit. Raises OwnAuditPlan, ReasonRequired."""
    access = plan_access(department, actor, timezone.localdate())
    if access is PlanAccess.REFUSED:
        raise OwnAuditPlan
    if access is PlanAccess.WITH_REASON and not reason.strip():
        raise ReasonRequired(f"自課の{rules.RULES[action].label}")


def has_outside_planner(department: Department, day: date) -> bool:
    """Return whether a user outside the department may plan its audit and finalize the result."""
    audited = same_work(department, day)
    return any(audited.isdisjoint(own_departments(user)) for user in holders([Role.OFFICE, Role.AUDITOR], day))
