"""Reads from the audit trail who submitted a proposal, and whether its approval was a self-approval (自己承認).

A self-approval is given by the person who requested it, such as a clerk who stands in for the head. A head who submits
their own proposal has requested no approval.
"""

from functools import cache
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery
from django.db.models.functions import JSONObject

from nerima_core.history.write_context import Actor
from registry.records.models import Proposal
from registry.records.states import Status

HANDING_ON = ("request_approval", "submit_proposal")
OWN_FILINGS = ("submit_proposal", "submit_renewal")
# These actions create a proposal that is already filed, with no draft stage and no approval of its own.
BULK_UPDATE = "update_entries"
ABOLITION = "end_activity_records"


@cache  # building the subquery takes longer than running it
def self_approver() -> Subquery:
    """Return a Proposal subquery for the name of the user who approved their own last request, NULL if nobody did."""
    asked_again = _requests(OuterRef("id")).filter(history_id__gt=OuterRef("history_id"))
    asked = _requests(OuterRef("id")).filter(history_id__lt=OuterRef("history_id"))
    own = Proposal.history.filter(action="approve_proposal", history_user_id=asked.values("history_user_id")[:1])
    return Subquery(own.filter(~Exists(asked_again), id=OuterRef("pk")).values("actor_name")[:1])


@cache
def submission() -> Subquery:
    """Return a Proposal subquery for the step that last sent it to the office, as JSON; see `submission_of`."""
    is_sent = Q(action__in=[*OWN_FILINGS, "approve_proposal", "approve_renewal"])
    is_made = Q(action__in=[BULK_UPDATE, ABOLITION], history_type="+", written_by=None)
    steps = Proposal.history.filter(is_sent | is_made, id=OuterRef("pk"))
    told = JSONObject(action="action", name="actor_name", role="actor_role", reason="history_change_reason")
    return Subquery(steps.order_by("-history_id").values(told=told)[:1])


def submission_of(proposal: Proposal) -> dict[str, str]:
    """Return the `action`, `name`, `role` and `reason` of the step that last sent the proposal to the office, or {}.

    It costs a query unless `proposal` is annotated with `submission`.
    """
    if hasattr(proposal, "submission"):
        return proposal.submission or {}
    return Proposal.objects.filter(pk=proposal.pk).values_list(submission(), flat=True).get() or {}


def author_name(proposal: Proposal) -> str:
    """Return the name of the proposal's author (起案者), or a placeholder text if it has none."""
    if proposal.written_by:
        return proposal.written_by.name
    return "（なし）" if submission_of(proposal).get("action") in (BULK_UPDATE, ABOLITION) else "（紙から登録）"


def self_approver_of(proposal: Proposal) -> str:
    """Return the name of the user who approved their own request for the proposal, or "" if no such approval applies.

    It costs a query unless `proposal` is annotated with `self_approver`.
    """
    if proposal.status in (Status.DRAFT, Status.AWAITING_HEAD):
        return ""
    if hasattr(proposal, "self_approver"):
        return proposal.self_approver or ""
    return Proposal.objects.filter(pk=proposal.pk).values_list(self_approver(), flat=True).get() or ""


def was_requested_by(proposal: Proposal, actor: Actor) -> bool:
    """Return whether `actor` made the proposal's last approval request or submission, and so would be
    self-approving.
    """
    return bool(_requests(proposal.pk).values_list("history_user_id", flat=True).first() == actor.pk)


def _requests(proposal: Any) -> Any:
    return Proposal.history.filter(id=proposal, action__in=HANDING_ON).order_by("-history_id")
