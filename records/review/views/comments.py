"""コメントのページ: a part of a file beside its paper, with a box for a comment at each field."""

from typing import NamedTuple

from django.contrib import messages
from django.forms.boundfield import BoundField
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse

from common.boxes import typed_in
from common.text import row_number
from common.views import answer_form, go_to
from organization import rules
from records.interview.cells import cell_of
from records.models import CommentState, Proposal, RecordVersion
from records.proposals.views.base import PROPOSALS
from records.review.commenting import Remark, fragment_of, keep_typed_reason, parts_of, places_of, remarks_on, words_of
from records.review.forms.comments import CommentsForm
from records.review.services import comments as services
from records.review.services.comments import Part, Place
from records.sheets.views.closing import answer_closed
from records.states import Status

# Where a button leads after saving, by the state of the file: to the step whose reason the comments become, or back.
THEN = {
    "return": {Status.AWAITING_HEAD: "send_back_proposal", Status.SUBMITTED: "return_proposal"},
    "review": {Status.AWAITING_HEAD: "approve_proposal", Status.SUBMITTED: "accept_proposal"},
}


class Row(NamedTuple):
    """A field with what was said of it; the input for a comment is folded unless `is_open`."""

    place: Place
    field: BoundField
    remarks: list[Remark]
    is_open: bool


def comment_on_proposal(request: HttpRequest, pk: int) -> HttpResponse:
    """欄へのコメント on the part `?part=` of a file; when the file has moved on, what was typed is given back.

    `&box=` keeps to the fields that one box of the sheet prints; comments.js asks for that form alone.
    """
    try:
        proposal = rules.find(PROPOSALS, request.user, "comment_on_proposal", pk=pk)
    except rules.NotPermitted as refusal:
        if request.method != "POST":
            raise
        return _closed(request, PROPOSALS.get(pk=pk), refusal)
    parts = parts_of(proposal)
    part = _chosen(request, parts)
    places = places_of(part)
    in_box = [place for place in places if place.box and place.box == request.GET.get("box")]
    if not in_box and isinstance(part, RecordVersion) and (cell := request.GET.get("box")):
        in_box = [place for place in places if cell_of(part, place.name) == cell]
    places = in_box or places
    comments = list(proposal.comments.with_subjects())
    said = [one for one in comments if one.is_about(part)]
    own = [one for one in said if one.state == CommentState.UNDER_REVIEW and one.written_by == request.user]
    form = CommentsForm(request.POST or None, places=places, initial={one.field: one.text for one in own})
    if "typed_reason" in request.POST:
        keep_typed_reason(request.session, proposal, request.POST["typed_reason"], comments)
    if form.is_valid():
        services.comment_on_proposal(proposal, part=part, places=places, texts=form.cleaned_data, actor=request.user)
        messages.success(request, "コメントを保存しました。")
        if pages := THEN.get(request.POST.get("then", "")):
            route = pages[proposal.status]
            is_later_tab = route == "approve_proposal" and isinstance(part, RecordVersion) and part != parts[0]
            query = {"sheet": parts.index(part) + 1} if is_later_tab else {}
            return go_to(request, reverse(route, args=[pk], query=query))
        return go_to(request, request.get_full_path())
    others = [one for one in said if one not in own]
    rows = [
        Row(place, form[place.name], remarks_on(place, others), bool(in_box or form[place.name].value()))
        for place in places
    ]
    if "HX-Request" in request.headers and request.method == "GET":
        if not in_box:
            return HttpResponse(status=204)
        form.fields[in_box[0].name].widget.attrs["autofocus"] = True
        return render(request, "records/_comment_dialog.html", {"words": words_of(part), "rows": rows})
    context = {
        "proposal": proposal,
        "words": words_of(part),
        "parts": [(words_of(one), sum(comment.is_about(one) for comment in comments), one == part) for one in parts],
        "form": form,
        "rows": rows,
        "fragment": fragment_of(part),
    }
    return answer_form(request, "records/comment_on_proposal.html", context, invalid=form.is_bound)


def _chosen(request: HttpRequest, parts: list[Part]) -> Part:
    """By its number in the file; the first one when none is named."""
    number = row_number(request.GET.get("part", "")) or 1
    return parts[min(number, len(parts)) - 1]


def _closed(request: HttpRequest, proposal: Proposal, refusal: rules.NotPermitted) -> HttpResponse:
    places = places_of(_chosen(request, parts_of(proposal)))
    typed = typed_in(CommentsForm(request.POST, places=places))
    return answer_closed(request, proposal, "コメント", proposal, refusal, typed)
