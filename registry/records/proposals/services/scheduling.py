"""付議: a file that waits for the council stands on the agenda of a meeting, or is taken off it again."""

from datetime import date

from django.db import transaction

from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from registry.records.models import Proposal
from registry.records.states import WAITING, Status


@transaction.atomic
def schedule_proposal(proposal: Proposal, *, actor: Actor) -> Proposal:
    """付議: the records that wait for the council are on its agenda; what is settled already stays so."""
    return _write(
        lock_and_authorize(proposal, actor, "schedule_proposal"), Status.SCHEDULED, "schedule_proposal", actor, ""
    )


@transaction.atomic
def unschedule_proposal(proposal: Proposal, *, actor: Actor, reason: str = "") -> Proposal:
    """付議の取りやめ: off the agenda, or put off by the council; the file waits for another meeting."""
    return _write(
        lock_and_authorize(proposal, actor, "unschedule_proposal"),
        Status.ACCEPTED,
        "unschedule_proposal",
        actor,
        reason,
    )


def follow_agenda(
    proposal: Proposal, *, is_listed: bool, deferred_on: date | None, actor: Actor, action: str, reason: str
) -> None:
    """Make a locked proposal say what the meetings say of it; part of a step that has asked the table."""
    after = Status.SCHEDULED if is_listed else Status.ACCEPTED
    after = after if proposal.is_waiting else Status(proposal.status)
    if (after, deferred_on) != (proposal.status, proposal.deferred_on):
        proposal.deferred_on = deferred_on
        _write(proposal, after, action, actor, reason)


def _write(proposal: Proposal, after: Status, action: str, actor: Actor, reason: str) -> Proposal:
    records = [record for record in proposal.records() if record.status in WAITING and record.status != after]
    proposal.store_as(actor, action=action, reason=reason, status=after)
    for record in records:
        record.store_as(actor, action=action, reason=reason, status=after)
    return proposal
