"""The rules for access changes (権限の変更): roles that can read requests or incidents, and another user's credentials.

Such a change needs a reason and is recorded. One that would give an administrator more access needs the approval of a
second administrator, if there is one. Pages, the admin and the import all write assignments, so their rules are
enforced by a receiver of the write itself.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.contrib.auth.hashers import make_password
from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history import actions
from nerima_core.history.bulk import create_all_as
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor, WriteContext, current_write
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import AccessChange, AccessChangeKind, AccessChangeStatus, Assignment, Role, User

READING_ROLES = frozenset(
    role for action in ("view_disclosurerequest", "view_incident") for role in rules.RULES[action].grants
) & (set(Role) - {Role.SYSTEM})
# ADMIN is included because administrators approve one another's requests.
WATCHED_ROLES = READING_ROLES | {Role.ADMIN}
ASSIGNMENT_COLUMNS = ("id", "user_id", "department_id", "role", "valid_from", "valid_to", "stands_in_for_id")
REORGANIZE, IMPORT = "reorganize", "import_register"


class ApprovalRequired(DomainError):
    """Raised when an administrator grants or extends their own role without another's required approval.

    The page that they used cannot request that approval.
    """

    def __init__(self, others: Sequence[User]) -> None:
        names = "、".join(user.name for user in others[:3])
        super().__init__(
            f"自分の役割の付与・変更には、他の管理者（{names}）の承認が必要です。"
            "他の管理者にこの操作を依頼するか、「マスタ管理」の「担当」で申請してください。"
        )


def approvers(actor: Actor) -> list[User]:
    """Return the other administrators, who could approve a request by `actor`; `[]` if the actor is not a user."""
    if not isinstance(actor, User):
        return []
    return [user for user in holders([Role.ADMIN], timezone.localdate()) if user != actor]


def is_self_grant(assignment: Assignment, before: Any, actor: Actor) -> bool:
    """Return whether `actor` gives themselves a role that reads requests or incidents, or extends its period.

    `before` is the assignment's previous state, or None if it is new.
    """
    if assignment.user_id != actor.pk or assignment.role not in READING_ROLES:
        return False
    if assignment.is_cancelled:
        return False
    if before is None or before.is_cancelled:
        return True
    if any(getattr(before, name) != getattr(assignment, name) for name in ASSIGNMENT_COLUMNS[1:4]):
        return True
    begins_earlier = (assignment.valid_from or date.min) < (before.valid_from or date.min)
    return begins_earlier or (assignment.valid_to or date.max) > (before.valid_to or date.max)


def watch_assignments(sender: Any, rows: Sequence[Assignment], **kwargs: Any) -> None:
    """Check each written assignment of a sensitive role, and record it as an AccessChange.

    It is a receiver of `rows_written`. The system's own writes are exempt, except for an import. Raises ReasonRequired
    or ApprovalRequired, which rolls the write back.
    """
    write = current_write()
    if write is None or (write.actor.pk is None and write.action != IMPORT):
        return  # the system's writes, such as the demo data and the first administrator, are exempt
    changes = []
    for row, before in zip(rows, _previous_states(rows), strict=True):
        if row.role in WATCHED_ROLES or (before is not None and before.role in WATCHED_ROLES):
            _require_allowed(row, before, write)
            changes.append(_change(AccessChangeKind.ROLE, row.user, _summary(row, before), write.actor, write.reason))
    create_all_as(changes, write.actor, action=write.action, reason=write.reason)


def watch_users(sender: Any, rows: Sequence[User], **kwargs: Any) -> None:
    """Record an AccessChange when an administrator is deactivated, since they can then approve nothing.

    It is a receiver of `rows_written`.
    """
    write, inactive = current_write(), {row.pk: row for row in rows if not row.is_active}
    if write is None or not inactive:
        return
    charges = Assignment.objects.as_of(timezone.localdate()).filter(user__in=inactive, role=Role.ADMIN)
    changes = [
        _change(AccessChangeKind.ROLE, inactive[pk], "管理者の無効化", write.actor, write.reason)
        for pk in set(charges.values_list("user", flat=True))
        if any(User.history.filter(id=pk).order_by("-history_id").values_list("is_active", flat=True)[1:2])
    ]
    create_all_as(changes, write.actor, action=write.action, reason=write.reason)


@transaction.atomic
def request_assignment(assignment: Assignment, *, actor: User, reason: str) -> AccessChange:
    """Create an approval request (承認の申請) for the actor's own role assignment, without saving the assignment.

    Raises NotPermitted, ReasonRequired.
    """
    summary = _summary(assignment, Assignment.objects.filter(pk=assignment.pk).first())
    columns = {name: getattr(assignment, name) for name in ASSIGNMENT_COLUMNS}
    return _request(_change(AccessChangeKind.ROLE, actor, summary, actor, reason, assignment=columns), actor)


@transaction.atomic
def set_password(user: User, password: str, *, actor: Actor, reason: str) -> AccessChange:
    """Set another user's password, or request approval if `actor` is a user and another administrator exists.

    Raises NotPermitted, ReasonRequired.
    """
    kind, encoded = AccessChangeKind.PASSWORD, make_password(password)
    if approvers(actor):
        return _request(_change(kind, user, kind.label, actor, reason, password=encoded), actor)
    return apply_password(user, encoded, actor=actor, reason=reason)


def apply_password(user: User, encoded: str, *, actor: Actor, reason: str) -> AccessChange:
    """Store the password hash and record the access change. The user must choose a new password at the next sign-in."""
    user.password, user.has_first_password = encoded, True
    user.save(update_fields=["password", "has_first_password"])
    return record(AccessChangeKind.PASSWORD, user, actor=actor, reason=reason)


def request_factor_removal(user: User, *, actor: Actor, reason: str) -> AccessChange:
    """Create an approval request (承認の申請) to remove another user's second factor."""
    kind = AccessChangeKind.SECOND_FACTOR
    return _request(_change(kind, user, kind.label, actor, reason), actor)


def request_local_account(user: User, *, actor: Actor, reason: str) -> AccessChange:
    """Create an approval request to make the user's account local, or return the one that is already pending."""
    kind = AccessChangeKind.LOCAL
    waiting = AccessChange.objects.filter(kind=kind, user=user, status=AccessChangeStatus.PENDING).first()
    return waiting or _request(_change(kind, user, kind.label, actor, reason), actor)


def record(kind: AccessChangeKind, user: User, *, actor: Actor, reason: str) -> AccessChange:
    """Record a change to how a user signs in as an AccessChange. Raises NotPermitted, ReasonRequired."""
    rules.require_action(actor, "change_credentials")
    return _change(kind, user, kind.label, actor, reason).save_as(actor, action="change_credentials", reason=reason)


def _request(change: AccessChange, actor: Actor) -> AccessChange:
    rules.require_action(actor, "request_access_change")
    change.status = AccessChangeStatus.PENDING
    return change.save_as(actor, action="request_access_change", reason=change.reason)


def _change(kind: AccessChangeKind, user: User, summary: str, actor: Actor, reason: str, **more: Any) -> AccessChange:
    return AccessChange(kind=kind, user=user, summary=summary, actor_id=actor.pk, reason=reason.strip(), **more)


def _previous_states(rows: Sequence[Assignment]) -> list[Any]:
    """Return each assignment's history row from before the write just made, or None for a new assignment."""
    trails: dict[int, list[Any]] = {row.pk: [None] for row in rows}
    for entry in Assignment.history.filter(id__in=trails).order_by("history_id"):
        trails[entry.id].append(entry)
    return [trails[row.pk][-2] for row in rows]


def _require_allowed(row: Assignment, before: Any, write: WriteContext) -> None:
    if isinstance(write.reason, actions.DefaultReason):
        raise ReasonRequired(f"役割「{row.title}」の付与・変更")
    # A reorganization only moves existing roles to the successor, and cancelling it moves them back.
    is_carried = write.action in (REORGANIZE, "cancel_reorganization")
    if not is_carried and is_self_grant(row, before, write.actor) and (others := approvers(write.actor)):
        raise ApprovalRequired(others)


def _summary(row: Assignment, before: Any) -> str:
    first = format_date(row.valid_from) if row.valid_from else "開始日なし"
    period = f"{first}〜{format_date(row.valid_to) + 'の前日' if row.valid_to else ''}"
    is_new_start = before is None or before.valid_from != row.valid_from
    is_backdated = is_new_start and (row.valid_from or date.min) < timezone.localdate()
    verb = "取消し" if row.is_cancelled else "付与" if before is None or before.is_cancelled else "変更"
    return f"役割「{row.title}」の{verb}（{row.department.full_name}、{period}）{'【遡及】' if is_backdated else ''}"
