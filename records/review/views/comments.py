"""The released route of 項目にコメント, whose page is now the review."""

import builtins

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property

from common.text import row_number
from common.validators import MAX_TEXT
from common.views import go_to
from records.filings.topics import column_of
from records.models import Proposal, RecordVersion
from records.proposals.views.base import PROPOSALS, DraftFormView, review_route
from records.review.commenting import parts_of, places_of
from records.review.forms.comments import CommentsForm
from records.review.services.comments import Part, Place, comment_on_proposal
from records.sheets.kinds import kind_of
from records.states import Status
from registry.cells.views import keep_typed


class CommentOnProposalView(DraftFormView):
    """A POST has a comment for each field of the part `?part=`, or for those of its cell `&box=`."""

    object: Proposal
    queryset = PROPOSALS
    form_class = CommentsForm
    form_takes = {"places": "places"}
    heading = "項目にコメント"
    part_label = "コメント"
    success_message = "コメントを保存しました。"

    @cached_property
    def number(self) -> int:
        return row_number(self.request.GET.get("part", "")) or 1

    @cached_property
    def part(self) -> Part:
        parts = parts_of(self.object)
        return parts[min(self.number, len(parts)) - 1]

    @cached_property
    def places(self) -> list[Place]:
        box = self.request.GET.get("box")
        fields = kind_of(self.part).fields if isinstance(self.part, RecordVersion) and box else ()
        names = {field.name for field in fields if box == (field.place or field.cell)}
        names = names or {field.name for field in fields if box == field.cell} or {box}
        every = places_of(self.part)
        return [place for place in every if column_of(place.name) in names] or every

    def get_proposal(self) -> Proposal:
        return self.object

    def get_back_url(self) -> str:
        query = {"sheet": self.number, "cell": self.request.GET.get("box", "")}
        return reverse(review_route(self.object), args=[self.object.pk], query=query)

    def get(self, request: HttpRequest, *args: builtins.object, **kwargs: builtins.object) -> HttpResponse:
        return go_to(request, self.get_back_url())

    def perform(self, form: CommentsForm) -> None:
        comment_on_proposal(self.object, part=self.part, places=self.places, texts=form.cleaned_data, actor=self.user)

    def get_next_url(self, result: None) -> str:
        proposal = self.object
        sent = self.request.POST
        review_url = reverse(review_route(proposal), args=[proposal.pk])
        if sent.get("typed_reason"):
            keep_typed(self.request.session, review_url, {"return_reason": sent["typed_reason"][:MAX_TEXT]})
        if sent.get("then") == "return":
            route = "send_back_proposal" if proposal.status == Status.AWAITING_HEAD else "return_proposal"
            return reverse(route, args=[proposal.pk])
        return review_url if sent.get("then") == "review" else self.request.get_full_path()
