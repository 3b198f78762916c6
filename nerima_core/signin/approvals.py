"""The second administrator's decision on a requested access change (権限の変更の承認・却下)."""

from django.db import transaction

from nerima_core.history.errors import DomainError
from nerima_core.organization import access_changes, initial_passwords
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import AccessChange, AccessChangeKind, AccessChangeStatus, Assignment, User
from nerima_core.signin.methods import apply_local
from nerima_core.signin.services import remove_factors


@transaction.atomic
def approve_access_change(change: AccessChange, *, actor: User) -> AccessChange:
    """Approve and apply an access change that another administrator requested (権限の変更の承認).

    Password requests made as a batch are decided together, and one whose user has already signed in is rejected. Raises
    NotPermitted, DomainError, ValidationError.
    """
    change = lock_and_authorize(change, actor, "approve_access_change")
    if change.actor == actor:
        raise DomainError("自分の申請は承認できません。他の管理者に依頼してください。")
    reason = f"{change.reason}（{change.actor_label}の申請を承認）"
    if change.batch:
        return initial_passwords.decide_batch(change, approves=True, actor=actor, reason=reason)
    if change.kind == AccessChangeKind.ROLE:
        _assign(change, actor, reason)
    elif change.kind == AccessChangeKind.PASSWORD:
        access_changes.apply_password(change.user, change.password, actor=actor, reason=reason)
    elif change.kind == AccessChangeKind.LOCAL:
        apply_local(change.user, actor=actor, reason=reason)
    else:
        remove_factors(change.user, actor=actor, reason=reason)
    return _close(change, AccessChangeStatus.APPROVED, actor, "approve_access_change")


@transaction.atomic
def reject_access_change(change: AccessChange, *, actor: User) -> AccessChange:
    """Reject a requested access change (権限の変更の却下). The requester can also use this to withdraw it.

    Password requests made as a batch are rejected together. Raises NotPermitted.
    """
    change = lock_and_authorize(change, actor, "reject_access_change")
    if change.batch:
        return initial_passwords.decide_batch(change, approves=False, actor=actor)
    return _close(change, AccessChangeStatus.REJECTED, actor, "reject_access_change")


@keeping_an_administrator()
def _assign(change: AccessChange, actor: User, reason: str) -> None:
    assignment = Assignment.objects.select_for_update().filter(pk=change.assignment["id"]).first() or Assignment()
    assignment.store_as(actor, action="approve_access_change", reason=reason, **change.assignment)


def _close(change: AccessChange, status: AccessChangeStatus, actor: User, action: str) -> AccessChange:
    change.status, change.password = status, ""
    return change.save_as(actor, action=action)
