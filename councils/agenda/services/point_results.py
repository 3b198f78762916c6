"""Applies the result of a consultation (諮問) on a point to its proposal, which counts as reported
whatever the result.
"""

from councils.letters.queries import DECISIONS
from councils.models import Outcome, Result
from nerima_core.history.write_context import Actor
from nerima_core.notices.models import Notice
from registry.records.models import Proposal
from registry.records.proposals.services import points
from registry.records.proposals.services.settling import open_records, report_proposal
from registry.records.proposals.services.telling import tell_department
from registry.records.states import Route


def was_heard(outcome: Outcome) -> bool:
    """Return whether the council dealt with the agenda item: False only if it was deferred without a vote."""
    return outcome.result != Result.CONTINUED or outcome.vote is not None


def apply_point_result(outcome: Outcome, proposal: Proposal, actor: Actor) -> bool:
    """Apply to the locked proposal the council's answer to one specific question about it; notify its department.

    Return whether this outcome marked the proposal as reported to the council; an earlier meeting may already have done
    so.
    """
    item = outcome.item
    is_reported = was_heard(outcome) and bool(open_records(proposal.records(), Route.REPORT))
    if is_reported:
        report_proposal(proposal, on=outcome.decided_on, actor=actor)
    if outcome.result in DECISIONS and item.consultation is not None:
        points.note_consultation(proposal, day=outcome.decided_on, number=item.consultation.number, actor=actor)
    words = Notice.quoting(f"の{item.consultation or '諮問'}の結果が記録されました。", f"結果：{outcome.result_words}")
    if outcome.conditions:
        words = Notice.quoting(words, f"条件：{outcome.conditions}")
    tell_department(proposal, words, actor=actor)
    return is_reported


def undo_point_result(outcome: Outcome, *, actor: Actor, action: str, reason: str) -> None:
    """Clear the council date and consultation number from a proposal's records when `outcome` is undone.

    Records that the council decided keep them. Does nothing unless the agenda item consulted the council on one
    specific question (論点) about the proposal.
    """
    item = outcome.item
    if item.point and item.proposal is not None and item.consultation is not None:
        points.clear_consultation(
            item.proposal, number=item.consultation.number, actor=actor, action=action, reason=reason
        )
