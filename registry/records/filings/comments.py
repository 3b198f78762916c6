"""Places a proposal's review comments on its tabs, and detects whether the commented cells have changed since."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache

from django.urls import reverse

from registry.filing.sheets.comment_base import SEE_COMMENTS, CommentState
from registry.filing.sheets.lines import PlacedComment
from registry.records.filings.links import part_url, question_url
from registry.records.filings.question_groups import CHANGE_DAY, CHOICE_PREFIX, column_of, day_field, query_for
from registry.records.interview.cells import all_questions
from registry.records.models import Paper, Proposal, RecordVersion, ReviewComment
from registry.records.review.commenting import places_of, reason_lines
from registry.records.review.services.comments import Part
from registry.records.sheets.kinds import kind_of

PROPOSAL_LINE_PREFIX = "filing-"  # key prefix for the proposal's own lines, such as its title


def _field_texts(part: Part) -> dict[str, str]:
    return {place.name: place.text for place in places_of(part)}


def commentable_texts(part: Part, fields: Mapping[str, str] | None = None) -> dict[str, str]:
    """Return a dict from each name that a comment can refer to (a field, cell or choice) to its current text in `part`.

    If a cell has the same name as its first field, the entry is the whole cell's text.
    """
    texts = dict(_field_texts(part) if fields is None else fields)
    if not isinstance(part, RecordVersion) or part.is_end:
        return texts
    choices = [question for question in all_questions(part) if question.choices]
    cells: dict[str, list[str]] = {}
    for question in choices:
        cells.setdefault(question.cell, []).append(question.words(part))
        texts[CHOICE_PREFIX + question.key] = question.words(part)
    for field in kind_of(part).fields:
        cells.setdefault(field.cell, []).append(texts.get(field.name, ""))
    if part.is_change:
        texts[CHANGE_DAY] = texts.get(day_field(part), "")
    return texts | {cell: "\n".join(filter(None, words)) for cell, words in cells.items()}


def lines_for_comment(text: str, comment: ReviewComment, part: Part, told: Iterable[ReviewComment]) -> list[str]:
    """Return the lines of `text`, except the sentences of choices that have a separate comment in `told`.

    Changing such a sentence answers that other comment, not `comment`.
    """
    sentences: set[str] = set()
    if isinstance(part, RecordVersion):
        commented = {other.field for other in told if other != comment and other.is_about(part)}
        for question in all_questions(part):
            if question.target(part) == comment.field and commented & {question.cell, CHOICE_PREFIX + question.key}:
                sentences.update(question.sentences(list(question.choices)))
    return [line for line in text.splitlines() if line not in sentences]


def place_comments(
    proposal: Proposal, parts: Sequence[RecordVersion | Paper], comments: Iterable[ReviewComment]
) -> list[PlacedComment]:
    """Return each comment with its tab, field and links, and whether the commented text has changed.

    `parts` are the sheets and papers in tab order. Comments on a removed part are dropped, as nobody can answer them.
    """
    numbers: dict[Part, int] = {part: number for number, part in enumerate(parts, start=1)}
    comments = list(comments)
    told = [comment for comment in comments if comment.state in (CommentState.OPEN, CommentState.DONE)]
    fields = cache(_field_texts)
    wordings = cache(lambda part: commentable_texts(part, fields(part)))

    def has_changed(comment: ReviewComment, part: Part) -> bool:
        # Up to 0.8.0 a comment stored the text of one field, even if its cell prints several.
        is_ticked = comment.state == CommentState.DONE and not comment.reply
        if not is_ticked and fields(part).get(comment.field) == comment.wording:
            return False
        now = wordings(part).get(comment.field, comment.wording)
        then = lines_for_comment(comment.wording, comment, part, told)
        return lines_for_comment(now, comment, part, told) != then

    placed = []
    for comment in comments:
        part: Part = comment.record or comment.paper or proposal
        if part is proposal:
            tab = ""
            field = PROPOSAL_LINE_PREFIX + comment.field
            where = "案件"
        elif number := numbers.get(part):
            part = parts[number - 1]
            tab = str(number)
            field = column_of(comment.field)
            where = _name(part, number)
        else:
            continue
        is_mended = comment in told and has_changed(comment, part)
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


def return_reason_without_comments(proposal: Proposal, comments: Iterable[ReviewComment]) -> str:
    """Return the reason why the proposal was returned (差戻し), without the lines that only repeat the comments."""
    repeated = {SEE_COMMENTS, *reason_lines(comments).splitlines()}
    return "\n".join(line for line in proposal.return_reason.splitlines() if line not in repeated).strip()
