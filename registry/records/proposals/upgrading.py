"""Brings the proposals of earlier releases up to date."""

from django.db import transaction

from nerima_core.common import wareki
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.paper_approvals import SKIPPED
from registry.records.models import Proposal

STORE_APPROVAL_DAY = "store_approval_day"


@transaction.atomic
def store_paper_approval_days() -> None:
    """Fill `paper_approved_on`. Releases up to 1.1.0 stored that day only as the start of a reason in the trail."""
    submissions = Proposal.history.filter(action__in=["submit_proposal", "approve_proposal"])
    on_paper = submissions.filter(history_change_reason__contains=SKIPPED)
    for proposal in Proposal.objects.filter(paper_approved_on=None, pk__in=on_paper.values("id")):
        reason = submissions.filter(id=proposal.pk).latest("history_id").history_change_reason or ""
        if SKIPPED in reason:
            proposal.paper_approved_on = wareki.parse(reason.partition(" ")[0]).start
            proposal.save_as(SYSTEM, action=STORE_APPROVAL_DAY)
