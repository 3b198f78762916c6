"""What the forms about a 案件 and its records share."""

import re
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.urls import reverse

from nerima_core.common.field_values import typed_in
from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView
from registry.records.models import Proposal
from registry.records.register.superseded import current_version
from registry.records.review.commenting import comments_on
from registry.records.sheets.kinds import RecordKind
from registry.records.sheets.views.closing import answer_closed

_PATH = re.compile(r"(?:/[a-z0-9-]{1,40}){1,8}/")
PROPOSALS = Proposal.objects.select_related("department__parent", "written_by", "retention")


def records_of(kind: RecordKind) -> QuerySet:
    """The records of a kind, with what every page of one names."""
    return kind.model.objects.select_related("proposal__department__parent", *kind.related)


def chosen_url(request: HttpRequest, proposal: Proposal) -> str:
    """Where an editor's `then` leads after saving: "proposal", or a path of this site; empty for anything else."""
    then = request.POST.get("then", "")
    if then == "proposal":
        return proposal.get_absolute_url()
    return then if _PATH.fullmatch(then) else ""


class ProposalFormView(ServiceFormView):
    """A form about a 案件."""

    queryset: QuerySet = PROPOSALS
    context_object_name = "proposal"


class RecordFormView(ServiceFormView):
    """A form about one record; the URL names its kind."""

    context_object_name = "record"

    def get_object(self) -> Any:
        """Of the URL's kind."""
        return self.find(records_of(self.kwargs["kind"]))

    def get(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        """A link to a step of a superseded version leads to the same step of the version that replaced it."""
        current = current_version(self.object)
        if current != self.object:
            return htmx_redirect(
                request, reverse(self.url_name, kwargs=self.kwargs | {"pk": current.pk}, query=request.GET)
            )
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """With the kind."""
        return super().get_context_data(kind=self.kwargs["kind"], **kwargs)


class DraftFormView(ServiceFormView):
    """A form about a part of a draft. Where the 案件 was handed on meanwhile, what was typed is given back (409)."""

    queryset: QuerySet
    part_label = ""

    def get_proposal(self) -> Proposal:
        """The 案件 that the row belongs to."""
        return self.object.proposal  # type: ignore[no-any-return]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """403 for everybody who could not have opened the form."""
        try:
            return super().dispatch(request, *args, **kwargs)
        except rules.NotPermitted as refusal:
            if request.method != "POST":
                raise
            self.object = self.queryset.get(pk=kwargs["pk"])
            typed = typed_in(self.get_form_class()(**self.get_form_kwargs()))
            return answer_closed(request, self.object, self.part_label, self.get_proposal(), refusal, typed)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """With the 案件."""
        return super().get_context_data(**{"proposal": self.get_proposal()} | kwargs)


class CommentedFormView(ServiceFormView):
    """A form that shows a reviewer's comments on its row."""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(comments=comments_on(self.object), **kwargs)
