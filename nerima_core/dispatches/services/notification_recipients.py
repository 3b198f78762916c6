"""Chooses who is notified about a document. Staff move, so a notification goes to whoever has the role today."""

from django.utils import timezone

from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import AUDIT, Dispatch
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User


def drafter_or_successors(dispatch: Dispatch) -> list[User]:
    drafter = dispatch.requested_by
    if drafter is None:
        return []
    roles = list(rules.RULES[kinds.of(dispatch).action].grants)
    today = timezone.localdate()
    staff = holders(roles, today, dispatch.department) or holders(roles, today)
    return [drafter] if drafter in staff else staff


def approver_or_successors(dispatch: Dispatch, approver: User) -> list[User]:
    today = timezone.localdate()
    if kinds.of(dispatch).desk == AUDIT:
        staff = holders([Role.AUDITOR], today)
    else:
        staff = holders([Role.HEAD], today, dispatch.department) if dispatch.department else []
    return [approver] if approver in staff else staff
