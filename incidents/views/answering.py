"""事故のページの部品: the case of a page, a step that answers a POST, and one form for one service."""

from collections.abc import Callable, Mapping
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse

from incidents.models import Counted, Incident, IncidentDepartment, Quantity
from organization import rules
from records.views import answering
from web.forms import CaseForm


def with_parts(rows: QuerySet[Incident]) -> QuerySet[Incident]:
    """The cases with `shares` (their 所管) and `counts` (影響のあった数), in two statements for all."""
    standing = IncidentDepartment.objects.filter(is_removed=False).select_related("department")
    shares = Prefetch("departments", standing, to_attr="shares")
    affected = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)
    counts = Prefetch("quantities", affected, to_attr="counts")
    return rows.select_related("kind", "partner", "department").prefetch_related(shares, counts)


def find_incident(request: HttpRequest, action: str, pk: int) -> Incident:
    """The case `pk` with its parts, `handled` (扱っていた数) and what it is about, of the registers.

    Http404 out of sight, NotPermitted when `action` is not theirs on it.
    """
    rows = with_parts(Incident.objects.select_related("cause_code", "activity"))
    handled = Quantity.objects.filter(is_removed=False, counted=Counted.HANDLED)
    rows = rows.prefetch_related(Prefetch("quantities", handled, to_attr="handled"))
    return rules.find(rows, request.user, action, pk=pk)


def take_step(request: HttpRequest, action: str, pk: int, service: Callable[..., Any], done: str) -> HttpResponse:
    """One step on a case by POST; its refusal is told on the case's page."""
    return answering.answer_step(request, find_incident(request, action, pk), service, done)


def answer_service(
    request: HttpRequest,
    form: CaseForm,
    heading: str,
    button: str,
    service: Callable[..., Any],
    incident: Incident | None = None,
    to: str = "",
    template: str = "incidents/incident_form.html",
    context: Mapping[str, Any] | None = None,
) -> HttpResponse:
    """One form about a case, or a new one, for one service (records.views.answering)."""
    shown = {**(context or {}), "incident": incident}
    return answering.answer_service(
        request, form, service, heading=heading, button=button, template=template, to=to, context=shown
    )
