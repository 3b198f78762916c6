"""案件の履歴: the trails that say who wrote into a file, its sheets and its papers."""

from django.db.models import QuerySet

from registry.records.models import Attachment, CheckAnswer, Checklist, Inquiry, Paper, Proposal, ReviewComment
from registry.records.sheets.kinds import KINDS


def file_trails(proposal: Proposal) -> list[QuerySet]:
    """The history rows of a file, its sheets, papers, answers, 照会 and comments; each write leaves one there.

    What a paper consists of (its sections, measures, references and answers) is written together with a row of these.
    """
    papers = Paper.objects.filter(proposal=proposal.pk).values("pk")
    return [
        Proposal.history.filter(id=proposal.pk),
        *(kind.model.history.filter(proposal=proposal.pk) for kind in KINDS.values()),
        Paper.history.filter(proposal=proposal.pk),
        Attachment.history.filter(proposal=proposal.pk),
        Checklist.history.filter(paper__in=papers),
        CheckAnswer.history.filter(proposal=proposal.pk),
        Inquiry.history.filter(proposal=proposal.pk),
        ReviewComment.history.filter(proposal=proposal.pk),
    ]
