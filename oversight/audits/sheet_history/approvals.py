"""Finds approvals in the audit trail, recorded either on a version or on the renewal or plan change that rewrote it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from nerima_core.history.cancellations import CALL_OFF_START
from nerima_core.organization import paper_approvals
from oversight.audits.sheet_history.action_kinds import ActionKind
from oversight.audits.sheet_history.writes import Write
from registry.filing.plan_changes.services import CALL_OFF, MOVE
from registry.filing.timeline import LATE_ACTIONS

RENEWALS = ("approve_renewal", "submit_renewal")
PLAN_ACCEPTANCES = (MOVE, CALL_OFF, CALL_OFF_START, *LATE_ACTIONS)
_ABOLITIONS = ("abolish_activity", "abolish_personal_file")


@dataclass(frozen=True)
class Approval:
    words: str
    when: datetime | None = None  # None for an approval (決裁) on paper, whose text includes its date


@dataclass(frozen=True)
class ApprovedRequest:
    """An approved request that rewrote register entries, as found in the audit trail.

    It is a yearly contract renewal (年度更新), or a request to move a planned date or cancel a planned end
    (予定の変更). It is approved as a whole, and then writes versions under one of `actions`.
    """

    carried_out: Write
    actions: Sequence[str]
    approval: Approval | None
    author: Write | None


def approval_in(write: Write) -> Approval | None:
    """Return the approval that the history row records, or None if it records none."""
    is_approval = write.kind in (ActionKind.APPROVAL, ActionKind.SELF_APPROVAL)
    may_name_paper = is_approval or write.kind is ActionKind.ACCEPTANCE
    if may_name_paper and paper_approvals.SKIPPED in write.reason:
        return Approval(write.reason)
    if write.kind is ActionKind.SELF_APPROVAL:
        return Approval(f"{write.person}（自己承認）", write.when)
    return Approval(str(write.person), write.when) if is_approval else None


def grants_abolition(request: Write, abolition: Write) -> bool:
    """Return whether `request` is the registration of the request that the write `abolition` carries out."""
    is_granted = request.is_of_end and request.kind is ActionKind.ACCEPTANCE
    return is_granted and abolition.action in _ABOLITIONS and abolition.is_in_same_request(request)


def renewal_requests(writes: Sequence[Write]) -> Iterator[ApprovedRequest]:
    """Yield the approved renewals (年度更新) in the history rows of a contract's renewal lines and their batches."""
    authors: dict[int, Write] = {}
    for write in writes:
        batch = getattr(write.row, "batch_id", None)
        if batch and write.action == "renew_contracts":
            authors[batch] = write
        elif not batch and write.action in RENEWALS:
            yield ApprovedRequest(write, RENEWALS, approval_in(write), authors.get(write.row.pk))


def plan_requests(writes: Sequence[Write]) -> Iterator[ApprovedRequest]:
    """Yield the accepted requests to move a register entry's planned date or cancel its planned end (予定の変更).

    `writes` are the history rows of such requests.
    """
    authors: dict[int, Write] = {}
    approvals: dict[int, Approval] = {}
    for write in writes:
        author = authors.setdefault(write.row.pk, write)
        if approval := approval_in(write):
            approvals[write.row.pk] = approval
        if write.action == "accept_plan_change":
            yield ApprovedRequest(write, PLAN_ACCEPTANCES, approvals.get(write.row.pk), author)


def request_behind(write: Write, requests: Sequence[ApprovedRequest]) -> ApprovedRequest | None:
    found = [
        request
        for request in requests
        if write.action in request.actions
        and write.person.pk == request.carried_out.person.pk
        and write.request_id == request.carried_out.request_id
    ]
    return min(found, key=lambda request: abs(request.carried_out.when - write.when), default=None)
