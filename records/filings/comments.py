"""Where the comments on a proposal stand, and whether their cells have changed since."""

from collections.abc import Iterable, Sequence
from functools import cache

from django.urls import reverse

from records.filings.links import part_url, question_url
from records.filings.topics import CHANGE_DAY, CHOICE, column_of, day_field, query_for
from records.interview.cells import all_questions
from records.models import CommentState, Paper, Proposal, RecordVersion, ReviewComment
from records.review.commenting import places_of, reason_lines
from records.review.services.comments import Part
from records.sheets.kinds import kind_of
from registry.cells.lines import PlacedComment
from registry.cells.states import SEE_COMMENTS

OWN = "filing-"  # begins the key of a line that the proposal says of itself


def wordings_of(part: Part) -> dict[str, str]:
    """Return what it says under each name that a comment can have: of a field, a cell or a choice."""
    texts = {place.name: place.text for place in places_of(part)}
    if not isinstance(part, RecordVersion) or part.is_end:
        return texts
    cells: dict[str, list[str]] = {}
    for field in kind_of(part).fields:
        cells.setdefault(field.cell, []).append(texts.get(field.name, ""))
    choices = {CHOICE + question.key: question.words(part) for question in all_questions(part) if question.choices}
    if part.is_change:
        texts[CHANGE_DAY] = texts.get(day_field(part), "")
    return {cell: "\n".join(filter(None, words)) for cell, words in cells.items()} | choices | texts


def place_comments(
    proposal: Proposal, parts: Sequence[RecordVersion | Paper], comments: Iterable[ReviewComment]
) -> list[PlacedComment]:
    """`parts` are the tabs. Nobody can answer for a sheet or paper that was removed, so its comments go."""
    numbers: dict[Part, int] = {part: number for number, part in enumerate(parts, start=1)}
    wordings = cache(wordings_of)
    placed = []
    for comment in comments:
        part: Part = comment.record or comment.paper or proposal
        if part is proposal:
            tab = ""
            field = OWN + comment.field
            where = "案件"
        elif number := numbers.get(part):
            part = parts[number - 1]
            tab = str(number)
            field = column_of(comment.field)
            where = _name(part, number)
        else:
            continue
        is_told = comment.state in (CommentState.OPEN, CommentState.DONE)
        is_mended = is_told and wordings(part).get(comment.field, comment.wording) != comment.wording
        reply_url = reverse("answer_comments", args=[proposal.pk], query={"comment": comment.pk})
        placed.append(PlacedComment(comment, tab, field, where, _edit_url(part, comment.field), reply_url, is_mended))
    return placed


def _name(part: RecordVersion | Paper, number: int) -> str:
    return f"資料「{part}」" if isinstance(part, Paper) else f"{number}枚目　{kind_of(part).label}"


def _edit_url(part: Part, field: str) -> str:
    if isinstance(part, RecordVersion):
        return question_url(part, **query_for(part, field))
    query = "?checking=1" if isinstance(part, Proposal) else ""
    return f"{part_url(part)}{query}#id_{field}"


def own_reason(proposal: Proposal, comments: Iterable[ReviewComment]) -> str:
    """Return the reason of the 差戻し without the lines that only repeat the comments."""
    repeated = {SEE_COMMENTS, *reason_lines(comments).splitlines()}
    return "\n".join(line for line in proposal.return_reason.splitlines() if line not in repeated).strip()
