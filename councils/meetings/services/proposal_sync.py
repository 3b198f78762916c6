"""Keeps a proposal consistent with its agenda items when a step is taken or undone on either side."""

from collections.abc import Collection
from typing import Any

from django.db.models import Max, QuerySet

from councils.agenda import matters
from councils.agenda.services import point_results
from councils.agenda.services.agenda import remove_agenda_item
from councils.meetings import notifications
from councils.models import AgendaItem, BlockKind, MeetingStatus, Outcome, Result
from councils.models.votes import NO_DECISION
from councils.papers.enclosures import attach_issued_reports
from incidents.models import Statement
from nerima_core.history.signals import rows_written
from nerima_core.history.write_context import Actor
from registry.records.models import Proposal
from registry.records.proposals import undo_signals
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.scheduling import follow_agenda
from registry.records.states import Route

_BLANK: dict[str, Any] = {
    "vote": None, "taken_at": None, "by_clock": False, "conditions": "", "dissent": "", "moved_file": False,
    "is_undone": False, "undone_reason": "", "opinion": "",
}  # fmt: skip


def connect_signals() -> None:
    """Connect the receivers that update meetings when proposals or incident reports change. Call once at startup."""
    undo_signals.result_undone.connect(_result_undone)
    undo_signals.acceptance_undone.connect(_acceptance_undone)
    undo_signals.withdrawal_undone.connect(_withdrawal_undone)
    rows_written.connect(attach_issued_reports, sender=Statement)


def route_of(item: AgendaItem) -> Route:
    """Return the route (report or consultation) of the proposal's records that the agenda item covers."""
    return Route.REPORT if item.reports_filing else Route.CONSULTATION


def sync_proposal_with_agenda(proposal: Proposal, *, actor: Actor, action: str, reason: str = "") -> None:
    """Update the proposal's status and deferral date from its agenda items.

    A pending proposal is scheduled (付議) while any of its items has no outcome. The deferral date is when a
    consultation on the whole proposal was last deferred (継続審議).
    """
    put_off = _outcomes(proposal).filter(
        result=Result.CONTINUED, item__block__kind=BlockKind.CONSULTATION, item__point=""
    )
    follow_agenda(
        lock_proposal(proposal),
        is_listed=_open_items(proposal).exists(),
        deferred_on=put_off.aggregate(last=Max("decided_on"))["last"],
        actor=actor,
        action=action,
        reason=reason,
    )


def write_outcome(item: AgendaItem, *, actor: Actor, action: str, reason: str = "", **values: Any) -> Outcome:
    """Create or overwrite the agenda item's Outcome with `values`, resetting any data from an undone outcome."""
    outcome = Outcome.objects.filter(item=item).first() or Outcome(item=item)
    values = _BLANK | {"decided_on": item.meeting.held_on} | values
    outcome.store_as(actor, action=action, reason=reason, **values)
    matters.apply_outcome_to_matter(outcome, actor)
    return outcome


def revoke(outcome: Outcome, *, actor: Actor, action: str, reason: str) -> None:
    """Mark the outcome as undone, which reopens its agenda item. Remove its vote if no other outcome uses it."""
    outcome.store_as(actor, action=action, reason=reason, is_undone=True, undone_reason=reason)
    matters.apply_outcome_to_matter(outcome, actor)
    point_results.undo_point_result(outcome, actor=actor, action=action, reason=reason)
    vote = outcome.vote
    if vote is not None and not vote.outcomes.filter(is_undone=False).exists():
        vote.is_removed = True
        vote.save_as(actor, action=action, reason=reason)


def written_by(outcome: Outcome) -> str:
    """Return the name of the action that last wrote the outcome."""
    return str(outcome.history.latest("history_id").action)


def _result_undone(
    proposal: Proposal, routes: Collection[Route], actor: Actor, action: str, reason: str, **kwargs: Any
) -> None:
    for outcome in _outcomes(proposal):
        has_settled = outcome.moved_file if outcome.item.point else outcome.result not in NO_DECISION
        if has_settled and route_of(outcome.item) in routes:
            revoke(outcome, actor=actor, action=action, reason=reason)
            notifications.notify_secretariat(outcome.item, "の結果が、案件のページで取り消されました。", actor)
    sync_proposal_with_agenda(proposal, actor=actor, action=action, reason=reason)


def _acceptance_undone(proposal: Proposal, actor: Actor, action: str, reason: str, **kwargs: Any) -> None:
    for item in _open_items(proposal).select_related("meeting__body"):
        if item.meeting.status == MeetingStatus.CLOSED:  # A closed meeting's agenda cannot be changed.
            phrase = "受理の取消しによる取下げ"
            write_outcome(item, result=Result.WITHDRAWN, phrase=phrase, actor=actor, action=action, reason=reason)
        else:
            remove_agenda_item(item, actor=actor, reason=reason)
        notifications.notify_secretariat(item, "は、案件の受理が取り消されたため、審議の対象外となりました。", actor)


def _withdrawal_undone(proposal: Proposal, actor: Actor, action: str, reason: str, **kwargs: Any) -> None:
    for outcome in _outcomes(proposal).filter(result=Result.WITHDRAWN) if proposal.is_waiting else ():
        if written_by(outcome) != "undo_acceptance":
            revoke(outcome, actor=actor, action=action, reason=reason)
            notifications.notify_secretariat(outcome.item, "の取下げが、案件のページで取り消されました。", actor)
    sync_proposal_with_agenda(proposal, actor=actor, action=action, reason=reason)


def _outcomes(proposal: Proposal) -> QuerySet[Outcome]:
    rows = Outcome.objects.filter(item__proposal=proposal, item__is_removed=False, is_undone=False)
    return rows.select_related("item__block", "item__meeting__body", "vote")


def _open_items(proposal: Proposal) -> QuerySet[AgendaItem]:
    return AgendaItem.objects.filter(proposal=proposal, is_removed=False).exclude(outcome__is_undone=False)
