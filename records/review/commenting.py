"""コメントの見せかた: a file part by part, with the fields that the editor of each has and what was said of them."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.contrib.sessions.backends.base import SessionBase
from django.forms import BaseForm
from django.template.defaultfilters import linebreaksbr
from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString

from common.boxes import text_in
from common.validators import MAX_TEXT
from printing import sheets
from records.models import CommentState, Paper, Proposal, ReviewComment
from records.papers.forms.papers import paper_form
from records.papers.sheets import PAPER, paper_values
from records.proposals.filing import filing
from records.proposals.forms.proposals import EditProposalForm
from records.proposals.presenting import sheet_fragment
from records.register.forms.record_ends import EditEndForm
from records.review.comparing import Compared
from records.review.forms.comments import offer_answers
from records.review.services.comments import Part, Place
from records.sheets.forms.by_kind import FORMS
from records.sheets.kinds import kind_of, sheet_name

_TYPED_REASON = "typed_return_reason"


@dataclass(frozen=True)
class Remark:
    """A comment beside its field, and what became of the field since."""

    comment: ReviewComment
    change: Compared | None


def parts_of(proposal: Proposal) -> list[Part]:
    """What can be commented on, in the order of the file: its sheets, its papers, and what it says of itself."""
    papers = proposal.papers.in_use().select_related("proposal__department__parent").prefetch_related("sections")
    return [*proposal.records(), *papers, proposal]


def words_of(part: Part) -> str:
    """What the list of the parts calls it."""
    if isinstance(part, Proposal):
        return "件名・起案の理由"
    return f"資料「{part}」" if isinstance(part, Paper) else sheet_name(part)


def places_of(part: Part) -> list[Place]:
    """Its fields in the order of the editor; of a paper those that hold its texts."""
    form = _editor_form(part)
    fields = [field for field in form if not field.is_hidden]
    if isinstance(part, Paper):
        fields = [field for field in fields if field.name.startswith(("title", "text_"))]
    boxes = [field.field.widget.attrs.get("data-box", field.name) for field in fields]
    return [
        Place(field.name, str(field.label), text_in(field).strip(), box)
        for field, box in zip(fields, boxes, strict=True)
    ]


def _editor_form(part: Part) -> BaseForm:
    if isinstance(part, Proposal):
        return EditProposalForm(initial={"title": part.title, "filing_reason": part.filing_reason})
    if isinstance(part, Paper):
        return paper_form(part, _layout(part), None)
    if part.is_end:
        return EditEndForm(initial={"ends_on": part.ends_on, "reason": part.end_reason})
    return FORMS[kind_of(part).code](instance=part)


def fragment_of(part: Part) -> SafeString:
    """The part as it prints; of the file itself the text of the 起案."""
    if isinstance(part, Proposal):
        text = filing(part, part.records(), day=timezone.localdate()).text
        return format_html('<div class="panel pb">{}</div>', linebreaksbr(text))
    if isinstance(part, Paper):
        return sheets.render_fragment(sheets.get(PAPER), paper_values(part), _layout(part))
    return sheet_fragment(part, marks_changes=True)


def _layout(paper: Paper) -> Any:
    return sheets.layout_for(sheets.get(PAPER), paper, today=timezone.localdate())


def remarks_on(place: Place, comments: Iterable[ReviewComment]) -> list[Remark]:
    """The comments on one field of a part, of which `comments` are."""
    return [Remark(one, _change(one, place)) for one in comments if one.field == place.name]


def _change(comment: ReviewComment, place: Place) -> Compared | None:
    before, after = comment.wording, place.text
    return Compared.of(place.label, before, after) if before != after else None


def offer_comments(form: BaseForm, part: Part) -> None:
    """What the reviews said of `part`, each with its tick, beside the fields of its editor's `form`."""
    proposal = part if isinstance(part, Proposal) else part.proposal
    if proposal.return_reason:  # else there are none to see to, and nothing is asked
        told = proposal.comments.filter(state__in=[CommentState.OPEN, CommentState.DONE]).select_related("written_by")
        offer_answers(form, [one for one in told if one.is_about(part)])


def keep_typed_reason(session: SessionBase, proposal: Proposal, typed: str, comments: Iterable[ReviewComment]) -> None:
    """Remember the reviewer's own lines of a 差戻し's reason while a comment is saved; the rest is written again."""
    written = set(as_reason(comments).splitlines())
    own = "\n".join(line for line in typed[:MAX_TEXT].splitlines() if line not in written)
    session[_TYPED_REASON] = [proposal.pk, own.strip()]


def take_typed_reason(session: SessionBase, proposal: Proposal) -> str:
    """What `keep_typed_reason` kept for this proposal, once."""
    pk, own = session.pop(_TYPED_REASON, (None, ""))
    return str(own) if pk == proposal.pk else ""


def as_reason(comments: Iterable[ReviewComment]) -> str:
    """The comments of the review as the reason of a 差戻し: part by part, each led by the name of its field."""
    return reason_lines(comment for comment in comments if comment.state == CommentState.UNDER_REVIEW)


def reason_lines(comments: Iterable[ReviewComment]) -> str:
    parts: dict[str, list[str]] = {}
    for comment in comments:
        parts.setdefault(comment.part_words, []).append(f"・{comment.place}：{comment.text}")
    return "\n".join(line for words, lines in parts.items() for line in [words, *lines] if line)
