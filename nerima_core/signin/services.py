"""ログインの手続: the second factor that the ward asks for, ending sessions, helping who cannot sign in."""

from datetime import datetime

from allauth.mfa.models import Authenticator
from axes.handlers.proxy import AxesProxyHandler
from django.db import transaction
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.history import casekeys
from nerima_core.history.write_context import Actor
from nerima_core.organization import access_changes, rules
from nerima_core.organization.models import AccessChange, AccessChangeKind, User
from nerima_core.organization.roles import Post, Role
from nerima_core.signin import form_buffers
from nerima_core.signin.models import SecondFactorRule, Session, SharedNote
from nerima_core.signin.sessions import SessionStore, row_key

LACKS_OWN = "lacks_own_password"  # in the session: a password was typed that the administrator chose
LACKS = "lacks_second_factor"  # in the session: nothing but setting one up is open
KEEP_LOGS = 365  # days: who signed in from where, and who failed to
FACTORS = [Authenticator.Type.TOTP, Authenticator.Type.WEBAUTHN]
_SEALED = ("secret", "seed")  # what of an authenticator stands under the ward's keys


def lacks_own_password(request: HttpRequest) -> bool:
    """Whether nothing but choosing one's own password is open to who is signed in.

    The session alone may speak of somebody who began to sign in at this browser before.
    """
    return LACKS_OWN in request.session and request.user.has_first_password


def note_second_factor(request: HttpRequest, user: User) -> None:
    """Note in the session whether the ward asks `user` for a second factor that they have not set up.

    Asked with each sign-in, and with each page only while it is lacking: a new rule holds from the next sign-in on.
    """
    roles = {Role.OFFICE if role == Post.OFFICE_HEAD else role for role in user.roles_today}  # reads what it does
    asked = SecondFactorRule.objects.as_of(timezone.localdate()).filter(role__in=roles).exists()
    if asked and not Authenticator.objects.filter(user=user, type__in=FACTORS).exists():
        request.session[LACKS] = True
    else:
        request.session.pop(LACKS, None)


def end_other_sessions(request: HttpRequest) -> int:
    """ほかの端末のログアウト: end every session of the person but this one; answers how many there were."""
    return Session.objects.filter(user=request.user).exclude(pk=row_key(request.session.session_key)).delete()[0]


@transaction.atomic
def restore_sign_in(user: User, *, forget_factors: bool, actor: Actor, reason: str) -> AccessChange | None:
    """ログインの回復: lift a lock-out; with `forget_factors` take the second factor away that the person has lost.

    Where another administrator can approve the removal it is only requested; the request is returned.
    Raises NotPermitted.
    """
    rules.require_action(actor, "restore_sign_in")
    user = User.objects.select_for_update().get(pk=user.pk)  # an older copy would undo what the directory has said
    AxesProxyHandler.reset_attempts(username=user.username)
    user.save_as(actor, action="restore_sign_in", reason=reason)
    if forget_factors and user != actor and access_changes.approvers(actor):
        return access_changes.request_factor_removal(user, actor=actor, reason=reason)
    if forget_factors:
        remove_factors(user, actor=actor, reason=reason)
    return None


def remove_factors(user: User, *, actor: Actor, reason: str) -> None:
    """With the factor go the open sessions: whoever found the telephone may sit in one."""
    Authenticator.objects.filter(user=user).delete()
    Session.objects.filter(user=user).delete()
    access_changes.record(AccessChangeKind.SECOND_FACTOR, user, actor=actor, reason=reason)


def rewrap_factors() -> int:
    """鍵のかけ直し: the secrets of all second factors under the first of the ward's keys. Raises WardKeyMissing."""
    changed = list(Authenticator.objects.select_for_update().exclude(type=Authenticator.Type.WEBAUTHN))
    for factor in changed:
        factor.data |= {
            name: casekeys.encrypt(casekeys.decrypt(factor.data[name])) for name in _SEALED if name in factor.data
        }
        factor.save(update_fields=["data"])
    return len(changed)


def tidy(now: datetime) -> None:
    """片付け: sessions, notes and buffers that are over, and what was noted of signing in more than a year ago."""
    SessionStore.clear_expired()
    SharedNote.objects.filter(ends_at__lte=now).delete()
    form_buffers.expired(now).delete()
    AxesProxyHandler.reset_logs(age_days=KEEP_LOGS)
    AxesProxyHandler.reset_failure_logs(age_days=KEEP_LOGS)
