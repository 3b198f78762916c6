"""Base views and helpers for the forms about a proposal (案件) and its records."""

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
    """Return a QuerySet of all records of `kind`, with the related rows that every record page shows."""
    return kind.model.objects.select_related("proposal__department__parent", *kind.related)


def url_after_save(request: HttpRequest, proposal: Proposal) -> str:
    """Return the URL to go to after saving, from the POSTed `then`: "proposal" or a local path. Otherwise return ""."""
    then = request.POST.get("then", "")
    if then == "proposal":
        return proposal.get_absolute_url()
    return then if _PATH.fullmatch(then) else ""


class ProposalFormView(ServiceFormView):
    """Base view for a form that acts on a proposal (案件)."""

    queryset: QuerySet = PROPOSALS
    context_object_name = "proposal"


class RecordFormView(ServiceFormView):
    """Base view for a form that acts on one record, whose kind is given in the URL."""

    context_object_name = "record"

    def get_object(self) -> Any:
        return self.find(records_of(self.kwargs["kind"]))

    def get(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        """Show the form, or redirect from a superseded version to the same page of the version that replaced it."""
        current = current_version(self.object)
        if current != self.object:
            return htmx_redirect(
                request, reverse(self.url_name, kwargs=self.kwargs | {"pk": current.pk}, query=request.GET)
            )
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(kind=self.kwargs["kind"], **kwargs)


class DraftFormView(ServiceFormView):
    """Base view for a form that edits part of a draft proposal.

    If the proposal was submitted meanwhile, it responds with 409 and shows the user's input so that it is not lost.
    """

    queryset: QuerySet
    part_label = ""

    def get_proposal(self) -> Proposal:
        """Return the proposal that the edited object belongs to."""
        return self.object.proposal  # type: ignore[no-any-return]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Dispatch the request, answering a POST that is not permitted on this object with a 409 page that shows the
        input.

        A refused GET still gets 403, as does a user whose roles lack the action altogether.
        """
        try:
            return super().dispatch(request, *args, **kwargs)
        except rules.NotPermitted as refusal:
            if request.method != "POST":
                raise
            self.object = self.queryset.get(pk=kwargs["pk"])
            typed = typed_in(self.get_form_class()(**self.get_form_kwargs()))
            return answer_closed(request, self.object, self.part_label, self.get_proposal(), refusal, typed)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**{"proposal": self.get_proposal()} | kwargs)


class CommentedFormView(ServiceFormView):
    """Base view for a form that also shows the reviewers' comments on its object."""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(comments=comments_on(self.object), **kwargs)
