"""The service that enters or corrects the reason for a late filing (事後届出), separately from the submission."""

from django.db import transaction

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from registry.records.models import Proposal
from registry.records.proposals.late_filings import late_filing

ACTION = "explain_late_filing"


@transaction.atomic
def explain_late_filing(proposal: Proposal, *, late_reason: str, actor: Actor) -> Proposal:
    """Save the reason why the proposal was filed late. Raises DomainError, ReasonRequired."""
    proposal = lock_and_authorize(proposal, actor, ACTION)
    if late_filing(proposal, proposal.records()) is None:
        raise DomainError("この案件には、提出日より前に開始した記録票がありません。理由の入力は不要です。")
    if not late_reason.strip():
        raise ReasonRequired(rules.RULES[ACTION].label)
    return proposal.store_as(actor, action=ACTION, late_reason=late_reason.strip())
