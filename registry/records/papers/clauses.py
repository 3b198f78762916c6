"""Finds a contract's privacy clauses (特記事項), which can be attached to a proposal without a paper (資料).

The attachment has the name under which the default papers list it, so a paper prints the same attachment.
"""

from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery

from registry.records.models import Attachment, Proposal

NAME = "個人情報の保護および管理に関する特記事項"


def attached_to(proposal: Proposal) -> int | None:
    """Return the pk of the proposal's clauses attachment (特記事項), or None if it has none with a file or text."""
    return _with_content(proposal.pk).first()


def attached(proposal: str) -> Subquery:
    """Return a subquery for the pk of a proposal's non-empty clauses attachment (特記事項).

    `proposal` names the outer query's column with the proposal's pk.
    """
    return Subquery(_with_content(OuterRef(proposal))[:1])


def _with_content(proposal: Any) -> QuerySet:
    rows = Attachment.objects.filter(Q(file__isnull=False) | ~Q(text=""), proposal=proposal, name=NAME)
    return rows.order_by("-pk").values_list("pk", flat=True)
