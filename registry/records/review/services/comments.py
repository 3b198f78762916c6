"""コメント: reviewers write on single fields, and the end of the review tells them."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from django.db import transaction

from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from registry.filing.sheets import comment_services as cells
from registry.filing.sheets.comment_base import Comment, CommentState
from registry.records.models import Paper, Proposal, RecordVersion, ReviewComment
from registry.records.models.about import column_of
from registry.records.states import UNDER_REVIEW, Status

Part = RecordVersion | Paper | Proposal


class Place(NamedTuple):
    """らん: a field of a part of a file as its editor has it, and what stands in it."""

    name: str
    label: str
    text: str


@transaction.atomic
def comment_on_proposal(
    proposal: Proposal, *, part: Part, places: Iterable[Place], texts: Mapping[str, str], actor: User
) -> None:
    """らんへのコメント: the reviewer's own on the fields of one part of the file, by their names; empty for none.

    They take the place of what the same person said there in this review.
    """
    proposal = lock_and_authorize(proposal, actor, "comment_on_proposal")
    own = proposal.comments.filter(written_by=actor, state=CommentState.UNDER_REVIEW)
    standing = {comment.field: comment for comment in own if comment.is_about(part)}
    about = {} if isinstance(part, Proposal) else column_of(part)
    for place in places:
        comment = standing.get(place.name) or ReviewComment(
            proposal=proposal, field=place.name, written_by=actor, **about
        )
        about_place = {"place": place.label, "wording": place.text}
        cells.write_comment(comment, text=texts[place.name], actor=actor, action="comment_on_proposal", **about_place)


def end_review(proposal: Proposal, status: Status, *, actor: Actor, action: str, reason: str) -> list[Comment]:
    """確認の終わり: before a file under review becomes `status`, its comments are told and returned.

    Of a file that comes back they are to be seen to; of one that goes on they are kept.
    """
    if proposal.status not in UNDER_REVIEW:
        return []
    fresh = proposal.comments.filter(state=CommentState.UNDER_REVIEW)
    return cells.end_review(fresh, WriteContext(actor, action, reason), is_returned=status == Status.DRAFT)
