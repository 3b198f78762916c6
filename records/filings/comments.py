"""The reviewers' comments as 回答の確認 shows them: where each stands, and whether it is answered."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from django.urls import reverse

from records.filings.links import part_url, question_url
from records.filings.topics import column_of
from records.interview.cells import cell_of
from records.models import CommentState, Proposal, RecordVersion, ReviewComment
from records.review.commenting import places_of, reason_lines
from records.review.services.comments import Part
from records.sheets.kinds import kind_of


@dataclass(frozen=True)
class PlacedComment:
    comment: ReviewComment
    part: Part
    sheet_number: int  # 0 for a paper or the proposal itself
    is_mended: bool  # its field was changed on another page, which leaves the comment open

    @property
    def is_open(self) -> bool:
        return self.comment.state == CommentState.OPEN and not self.is_mended

    @property
    def is_answered(self) -> bool:
        return self.comment.state == CommentState.DONE or self.is_mended

    @property
    def cell(self) -> str:
        if not isinstance(self.part, RecordVersion):
            return ""
        return cell_of(self.part, column_of(self.comment.field))

    @property
    def where(self) -> str:
        if isinstance(self.part, RecordVersion):
            return f"{self.sheet_number}枚目　{kind_of(self.part).label}"
        return self.comment.part_words or "案件"

    @property
    def url(self) -> str:
        """Return its place on 回答の確認, relative to that page."""
        tab = f"?sheet={self.sheet_number}" if self.sheet_number else ""
        return f"{tab}#comment-{self.comment.pk}"

    @property
    def reply_url(self) -> str:
        return reverse("answer_comments", args=[self.comment.proposal_id], query={"comment": self.comment.pk})

    @property
    def edit_url(self) -> str:
        if isinstance(self.part, RecordVersion):
            return question_url(self.part, field=self.comment.field)
        return f"{part_url(self.part)}#id_{self.comment.field}"


def place_comments(
    proposal: Proposal, records: Sequence[RecordVersion], comments: Iterable[ReviewComment]
) -> list[PlacedComment]:
    """Return the unanswered ones first. Nobody can answer for a sheet or paper that was removed, so theirs go."""
    numbers: dict[Part, int] = {record: number for number, record in enumerate(records, start=1)}
    wordings = cache(lambda part: {place.name: place.text for place in places_of(part)})
    placed = []
    for comment in comments:
        part: Part = comment.record or comment.paper or proposal
        number = numbers.get(part, 0)
        if number:
            part = records[number - 1]
        elif comment.record or (comment.paper and comment.paper.is_removed):
            continue
        is_open = comment.state == CommentState.OPEN
        is_mended = is_open and wordings(part).get(comment.field, comment.wording) != comment.wording
        placed.append(PlacedComment(comment, part, number, is_mended))
    return sorted(placed, key=lambda one: (not one.is_open, not one.sheet_number, one.sheet_number))


def own_reason(proposal: Proposal, comments: Iterable[ReviewComment]) -> str:
    """Return the reason of the 差戻し without the lines that repeat a comment."""
    repeated = set(reason_lines(comments).splitlines())
    return "\n".join(line for line in proposal.return_reason.splitlines() if line not in repeated).strip()
