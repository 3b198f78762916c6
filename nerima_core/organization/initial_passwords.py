"""Issues initial passwords in bulk (初期パスワードの一括発行), under the rules of `organization.access_changes`."""

import secrets
from collections.abc import Mapping, Sequence
from uuid import uuid4

from django.conf import settings
from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.db import transaction
from django.db.models import Q, QuerySet

from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import access_changes, rules
from nerima_core.organization.models import AccessChange, AccessChangeKind, AccessChangeStatus, SignInMethod, User

SUMMARY = "初期パスワードの発行"
_CHARACTERS = "abcdefghjkmnpqrstuvwxyz23456789"  # omits characters that are easily misread on paper


class NoUserNeedsPassword(DomainError):
    """Raised when no user needs an initial password: everybody can sign in, or will once a request is approved."""

    default_message = (
        "初期パスワードを発行する利用者がいません。一覧を紛失した場合は、「発行済みの利用者にも再発行する」を選択してください。"
        "承認待ちの申請がある場合は、先に「権限の変更」で取り下げてください。"
    )


def users_needing_password(*, again: bool = False) -> QuerySet[User]:
    """Return the active users who need an initial password: never signed in, with no password and no pending request.

    With `again`, users who were issued one but never signed in are included. LDAP and OpenID users are excluded.
    """
    lacks = Q(password="") | Q(password__startswith=UNUSABLE_PASSWORD_PREFIX)
    requested = AccessChange.objects.filter(kind=AccessChangeKind.PASSWORD, status=AccessChangeStatus.PENDING)
    rows = User.objects.filter(lacks | Q(has_first_password=True) if again else lacks, is_active=True, last_login=None)
    # a local password would not be used
    rows = rows.exclude(sign_in_method__in=[SignInMethod.LDAP, SignInMethod.OPENID])
    return rows.exclude(pk__in=requested.values("user"))


def needs_approval(actor: Actor) -> bool:
    """Return whether issuing passwords needs approval, which it does if another administrator can sign in to give it.

    An administrator who was just imported and still needs a password does not count.
    """
    others = access_changes.approvers(actor)
    has_directory = settings.OIDC_SERVER or settings.LDAP_SERVER
    return any(has_directory or other.last_login or other.has_usable_password() for other in others)


def new_password() -> str:
    """Generate a random initial password of 59 bits, in three groups of four characters."""
    return "-".join("".join(secrets.choice(_CHARACTERS) for _ in range(4)) for _ in range(3))


@transaction.atomic
def issue_first_passwords(hashes: Mapping[int, str], *, again: bool, actor: Actor, reason: str) -> list[AccessChange]:
    """Set initial passwords from a dict of user id to hash, or request approval if another administrator can sign in.

    Users who need no initial password any more are skipped. Raises NotPermitted, ReasonRequired, NoUserNeedsPassword.
    """
    rules.require_action(actor, "change_credentials")
    User.objects.select_for_update().earliest("pk")  # a concurrent run blocks here, and then finds no user left
    users = [user for user in users_needing_password(again=again) if user.pk in hashes and user != actor]
    if not users:
        raise NoUserNeedsPassword
    if not needs_approval(actor):
        return _apply([(user, hashes[user.pk]) for user in users], actor, reason)
    more = {"status": AccessChangeStatus.PENDING, "batch": uuid4()}
    requests = [_change(user, actor, reason, password=hashes[user.pk], **more) for user in users]
    create_all_as(requests, actor, action="request_access_change", reason=reason)
    return requests


def decide_batch(change: AccessChange, *, approves: bool, actor: User, reason: str = "") -> AccessChange:
    """Approve or reject all pending password requests in the batch of `change`, which the caller has locked and
    checked.

    A user who has signed in meanwhile keeps their password.
    """
    rows = AccessChange.objects.filter(batch=change.batch, status=AccessChangeStatus.PENDING)
    requests = list(rows.select_for_update(of=("self",)).select_related("user", "actor").order_by("pk"))
    taken = [one for one in requests if approves and one.user.last_login is None]
    _apply([(one.user, one.password) for one in taken], actor, reason)
    approved = {one.pk for one in taken}
    for one in requests:
        one.status = AccessChangeStatus.APPROVED if one.pk in approved else AccessChangeStatus.REJECTED
        one.password = ""
    save_all_as(requests, actor, action="approve_access_change" if approves else "reject_access_change")
    change.refresh_from_db()
    return change


def _apply(hashes: Sequence[tuple[User, str]], actor: Actor, reason: str) -> list[AccessChange]:
    for user, encoded in hashes:
        user.password, user.has_first_password = encoded, True
        user.save(update_fields=["password", "has_first_password"])
    changes = [_change(user, actor, reason) for user, _ in hashes]
    create_all_as(changes, actor, action="change_credentials", reason=reason)
    return changes


def _change(user: User, actor: Actor, reason: str, **more: object) -> AccessChange:
    kind = AccessChangeKind.PASSWORD
    return AccessChange(kind=kind, user=user, summary=SUMMARY, actor_id=actor.pk, reason=reason.strip(), **more)
