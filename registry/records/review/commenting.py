"""What a comment can be about: the fields that the form of each part of a proposal has."""

from collections.abc import Iterable

from django.forms import BaseForm

from nerima_core.common.field_values import display_text
from registry.filing.sheets.comment_base import CommentState
from registry.records.models import Paper, Proposal, ReviewComment
from registry.records.papers.forms.papers import PaperForm
from registry.records.papers.sheets import layout_of
from registry.records.proposals.forms.proposals import EditProposalForm
from registry.records.register.forms.record_ends import EditEndForm
from registry.records.review.services.comments import Part, Place
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import kind_of


def places_of(part: Part) -> list[Place]:
    """Its fields in the order of the editor; of a paper those that hold its texts."""
    form = _editor_form(part)
    fields = [field for field in form if not field.is_hidden]
    if isinstance(part, Paper):
        fields = [field for field in fields if field.name.startswith(("title", "text_"))]
    return [Place(field.name, str(field.label), display_text(field).strip()) for field in fields]


def _editor_form(part: Part) -> BaseForm:
    if isinstance(part, Proposal):
        return EditProposalForm(initial={"title": part.title, "filing_reason": part.filing_reason})
    if isinstance(part, Paper):
        return PaperForm(part, layout_of(part), None)
    if part.is_end:
        return EditEndForm(initial={"ends_on": part.ends_on, "reason": part.end_reason})
    return FORMS[kind_of(part).code](instance=part)


def comments_on(part: Part) -> list[ReviewComment]:
    """Return what the reviews said of a part of a returned proposal, for its editor."""
    proposal = part if isinstance(part, Proposal) else part.proposal
    if not proposal.return_reason:
        return []
    told = proposal.comments.filter(state__in=[CommentState.OPEN, CommentState.DONE]).select_related("written_by")
    return [comment for comment in told if comment.is_about(part)]


def reason_lines(comments: Iterable[ReviewComment]) -> str:
    """Return the comments as releases up to 0.8.0 copied them into the reason of a 差戻し."""
    parts: dict[str, list[str]] = {}
    for comment in comments:
        parts.setdefault(comment.part_words, []).append(f"・{comment.place}：{comment.text}")
    return "\n".join(line for words, lines in parts.items() for line in [words, *lines] if line)
