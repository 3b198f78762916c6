"""開示等請求のページの部品: the request of a page, a step on it, and one form for one service."""

from collections.abc import Callable, Mapping
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from disclosures.models import DisclosureRequest
from disclosures.services.people import note_reading
from organization import rules
from records.views import answering
from web.forms import CaseForm


def find_request(request: HttpRequest, action: str, pk: int) -> DisclosureRequest:
    """The request `pk` with its key. Http404 out of sight, NotPermitted when `action` is not theirs on it."""
    rows = DisclosureRequest.objects.select_related("key", "requester_kind", "disclosure")
    return find_open(request, rows, action, pk)


def find_open(request: HttpRequest, rows: QuerySet, action: str, pk: int) -> Any:
    """As rules.find; but what was typed while the request went on is for the service to refuse, so that it stays.

    Who reads what is asked for is written down: all pages of a request find it here.
    """
    row = rules.find(rows, request.user, f"view_{rows.model._meta.model_name}", pk=pk)
    if request.method != "POST" or not rules.may(request.user, action):
        rules.require(request.user, action, row)
    case = row if isinstance(row, DisclosureRequest) else row.case
    if case.erased_on is None and rules.may(request.user, "read_request_subject"):
        note_reading(case, actor=request.user, at=timezone.now())
    return row


def take_step(request: HttpRequest, action: str, pk: int, service: Callable[..., Any], done: str) -> HttpResponse:
    """One step on a request by POST; its refusal is told on the request's page."""
    return answering.answer_step(request, find_request(request, action, pk), service, done)


def answer_service(
    request: HttpRequest,
    form: CaseForm,
    heading: str,
    button: str,
    service: Callable[..., Any],
    case: DisclosureRequest | None = None,
    to: str = "",
    template: str = "disclosures/request_form.html",
    context: Mapping[str, Any] | None = None,
) -> HttpResponse:
    """One form about a request, or a new one, for one service (records.views.answering)."""
    shown = {**(context or {}), "case": case}
    return answering.answer_service(
        request, form, service, heading=heading, button=button, template=template, to=to, context=shown
    )
