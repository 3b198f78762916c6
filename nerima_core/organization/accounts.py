"""Saving a user or a role assignment from a form, for the master pages and the admin alike."""

from nerima_core.organization import access_changes, rules
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.models import AccessChange, AccessChangeStatus, Assignment, User

_ACTION = "edit_organization"


@keeping_an_administrator()
def save_user(user: User, *, password: str, actor: User, reason: str) -> AccessChange | None:
    """Save the user, and set the password unless `password` is empty.

    Returns the pending request if another administrator must approve the password, else None.
    """
    rules.require_action(actor, _ACTION)
    pending = None
    if password and user.pk is not None and user != actor:
        change = access_changes.set_password(user, password, actor=actor, reason=reason)
        pending = change if change.status == AccessChangeStatus.PENDING else None
        reason = f"{reason}（パスワードの設定{'の申請' if pending else ''}）"
    elif password:
        user.set_password(password)
        user.has_first_password = user != actor
        reason = f"{reason}（パスワードの設定）"
    elif user.pk is None:
        user.set_unusable_password()
    user.save_as(actor, action=_ACTION, reason=reason)
    return pending


@keeping_an_administrator()
def save_assignment(assignment: Assignment, *, actor: User, reason: str) -> AccessChange | None:
    """Save the role assignment and return None, or return an approval request instead of saving.

    Approval is requested if the actor would gain access and another administrator exists.
    """
    rules.require_action(actor, _ACTION)
    before = Assignment.objects.filter(pk=assignment.pk).first()
    if access_changes.is_self_grant(assignment, before, actor) and access_changes.approvers(actor):
        return access_changes.request_assignment(assignment, actor=actor, reason=reason)
    assignment.save_as(actor, action=_ACTION, reason=reason)
    return None
