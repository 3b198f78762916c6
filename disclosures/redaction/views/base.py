"""Helpers shared by the redaction views: document lookup, breadcrumbs and a base form view."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse

from disclosures.cases.views.answering import RequestFormView, find_open
from disclosures.models import Document
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.organization import rules


def find_document(request: Any, action: str, pk: int) -> Document:
    """Return the document with this id, checking that the user may do `action` on it.

    On a POST, a refusal due to the request's state is left to the service. Raises Http404 if the document is not
    visible to the user, NotPermitted, or CaseKeyErased if the request was erased.
    """
    rows = Document.objects.standing().select_related("case__key", "outcome", "referral")
    document: Document = find_open(request, rows, action, pk)
    if document.case.erased_on is not None:
        raise CaseKeyErased
    return document


def breadcrumbs_to(request: Any, document: Document) -> list[str]:
    """Return the breadcrumbs above a document: via the request for the office, via the referral for a department."""
    case, referral = document.case, document.referral
    if rules.may(request.user, "view_request_outcome"):
        return ["開示等請求", reverse("request_list"), case.number, case.get_absolute_url()]
    if referral is not None and rules.may_on(request.user, "view_referral", referral):
        return ["開示等請求の照会", reverse("referral_list"), case.number, referral.get_absolute_url()]
    return []


def page_context(request: HttpRequest, document: Document) -> dict[str, Any]:
    """Return the template context common to a document's pages: the document, its title and the breadcrumbs."""
    way = breadcrumbs_to(request, document)
    title, url = document.opened("title"), document.get_absolute_url()
    return {"document": document, "title": title, "way": way, "way_below": [*way, "原本と写し", url]}


class DocumentFormView(RequestFormView):
    """Base view for a form about one document of a request."""

    def get_object(self) -> Any:
        return find_document(self.request, self.url_name, self.kwargs["pk"])

    def get_breadcrumbs(self) -> list[str]:
        return [*breadcrumbs_to(self.request, self.object), "原本と写し", self.object.get_absolute_url()]
