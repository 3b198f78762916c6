"""特記事項: the contract's clauses, as an attachment of the proposal that needs no paper.

It bears the name under which the default papers list it, so a paper prints the same attachment.
"""

from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery

from registry.records.models import Attachment, Proposal

NAME = "個人情報の保護および管理に関する特記事項"


def attached_to(proposal: Proposal) -> int | None:
    """The key of the attachment, once it has a content."""
    return _with_content(proposal.pk).first()


def attached(proposal: str) -> Subquery:
    """`attached_to` as an annotation; `proposal` names the column of the proposal's key."""
    return Subquery(_with_content(OuterRef(proposal))[:1])


def _with_content(proposal: Any) -> QuerySet:
    rows = Attachment.objects.filter(Q(file__isnull=False) | ~Q(text=""), proposal=proposal, name=NAME)
    return rows.order_by("-pk").values_list("pk", flat=True)
