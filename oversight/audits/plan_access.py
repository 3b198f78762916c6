"""Decide who may cancel, replan or staff an audit.

The audited department may not, except its privacy office staff, with a reason, if nobody outside it can.
"""

from datetime import date
from enum import Enum, auto

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from oversight.audits.independence import same_work
from oversight.audits.models import Audit

PLAN_ACTIONS = ("edit_audit", "name_auditor", "remove_auditor", "drop_audit")


class PlanAccess(Enum):
    """Whether a user with the permission to plan audits may change one audit: freely, with a reason, or not at all."""

    FREE = auto()
    WITH_REASON = auto()
    REFUSED = auto()


class OwnAuditPlan(DomainError):
    """Raised when a member of the audited department tries to change the audit's plan, which an outsider must do."""

    default_message = (
        "自課の監査は、計画の編集、監査員の指名・取消しおよび取りやめができません。"
        "監査対象の課に属さない担当者に依頼してください。"
    )


def plan_access(audit: Audit, actor: Actor, day: date) -> PlanAccess:
    """Return whether `actor` may change the audit's plan, and whether that needs a reason."""
    if not isinstance(actor, User):
        return PlanAccess.FREE
    audited = same_work(audit.department, day)
    if audited.isdisjoint(_departments_of(actor)):
        return PlanAccess.FREE
    planners = holders([Role.OFFICE, Role.AUDITOR], day)
    if Role.OFFICE not in actor.roles_today or any(audited.isdisjoint(_departments_of(user)) for user in planners):
        return PlanAccess.REFUSED
    return PlanAccess.WITH_REASON


def _departments_of(user: User) -> set[int]:
    # A small municipality's only officer acts for every department, but belongs to just one.
    return user.departments_of(one for one in user.assignments_today if not one.is_proxy)
