"""Services that change an account's sign-in method (ログインの方法): local password, LDAP or OpenID Connect."""

from collections.abc import Mapping

from django.conf import settings
from django.db import transaction

from nerima_core.history.bulk import save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization import access_changes, rules
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.models import AccessChange, AccessChangeKind, DirectoryState, SignInMethod, User
from nerima_core.signin.models import Session


def record_directory_states(states: Mapping[User, DirectoryState]) -> None:
    """Store each user's LDAP directory state, and end the sessions of LDAP users newly disabled or missing.

    A user found in the directory is switched to LDAP sign-in, unless the account was explicitly made local. The given
    instances are updated too. Nothing is written for a user whose state and sign-in method are unchanged.
    """
    changed = {}
    for user, state in states.items():
        if (user.sign_in_method, user.directory_state) != (_method_after(user, state), state):
            changed[user.pk] = state
            _set_directory_state(user, state)
    if not changed:
        return
    with transaction.atomic():
        # Read again: an administrator may have edited a user while the directory was being asked.
        users = list(User.objects.select_for_update().filter(pk__in=changed).order_by("pk"))
        for user in users:
            _set_directory_state(user, changed[user.pk])
        save_all_as(users, SYSTEM, action="compare_directory")
        Session.objects.filter(user__in=[user for user in users if user.is_shut_out]).delete()


def _method_after(user: User, state: DirectoryState) -> str:
    if state == DirectoryState.MISSING or user.sign_in_method == SignInMethod.LOCAL:
        return user.sign_in_method
    return SignInMethod.LDAP


def _set_directory_state(user: User, state: DirectoryState) -> None:
    user.sign_in_method = _method_after(user, state)
    user.directory_state = state


@transaction.atomic
def record_openid_sign_in(user: User) -> None:
    """Switch the user to OpenID Connect after such a sign-in, so that the local password stops working.

    An account that was explicitly made local is left alone. So is an LDAP account that may still be in the directory,
    which keeps control over it.
    """
    user = _locked(user)
    if user.sign_in_method in (SignInMethod.OPENID, SignInMethod.LOCAL):
        return
    if user.sign_in_method == SignInMethod.LDAP and _may_be_in_ldap(user):
        return
    user.sign_in_method = SignInMethod.OPENID
    user.save_as(SYSTEM, action="compare_directory")


@transaction.atomic
def make_local(user: User, *, actor: Actor, reason: str) -> AccessChange | None:
    """Let the account sign in with its local password whatever a directory says, or request approval for that.

    If a second administrator can approve, return the pending request. Otherwise apply the change and return None. The
    actor's own account needs the approval too, since it would stay usable after the actor has left.
    Raises NotPermitted, ReasonRequired.
    """
    rules.require_action(actor, "change_credentials")
    if access_changes.approvers(actor):
        return access_changes.request_local_account(user, actor=actor, reason=reason)
    apply_local(user, actor=actor, reason=reason)
    return None


def apply_local(user: User, *, actor: Actor, reason: str) -> None:
    """Switch the account to its local password. The caller provides the transaction and obtains any approval."""
    user = _locked(user)
    if user.sign_in_method != SignInMethod.LOCAL:
        access_changes.record(AccessChangeKind.LOCAL, user, actor=actor, reason=reason)
        user.sign_in_method = SignInMethod.LOCAL
        user.save_as(actor, action="change_credentials", reason=reason)


@keeping_an_administrator()
def hand_to_directory(user: User, *, actor: Actor, reason: str) -> None:
    """Switch an account from its local password to LDAP or OpenID Connect.

    Raises NotPermitted, ReasonRequired, LastAdministrator, and DomainError if neither server is configured.
    """
    rules.require_action(actor, "change_credentials")
    if not (settings.LDAP_SERVER or settings.OIDC_SERVER):
        raise DomainError("認証基盤が設定されていません。先に、LDAP_SERVER または OIDC_SERVER を設定してください。")
    user = _locked(user)
    if user.uses_local_password:
        access_changes.record(AccessChangeKind.DIRECTORY, user, actor=actor, reason=reason)
        is_openid = settings.OIDC_SERVER and not _may_be_in_ldap(user)
        user.sign_in_method = SignInMethod.OPENID if is_openid else SignInMethod.LDAP
        user.save_as(actor, action="change_credentials", reason=reason)


def _may_be_in_ldap(user: User) -> bool:
    return bool(settings.LDAP_SERVER) and user.directory_state != DirectoryState.MISSING


def _locked(user: User) -> User:
    return User.objects.select_for_update().get(pk=user.pk)
