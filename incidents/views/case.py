"""事故: the page of one case, a department's report, and what the office does with it."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET, require_POST

from common import fiscal_year
from incidents.forms.case import EditIncidentForm, ReportIncidentForm
from incidents.links import linked
from incidents.models import Incident
from incidents.services import reporting as services
from incidents.views.answering import answer_service, find_incident, take_step
from incidents.views.characters import characters_panel
from incidents.views.duties import duties_panel
from incidents.views.measures import measures_panel
from incidents.views.publication import publication_panel
from incidents.views.similar import similar_panel
from incidents.views.spreading import spreads_panel
from incidents.views.statements import statements_panel
from incidents.views.tellings import tellings_panel
from incidents.views.timeline import timeline_panel
from organization import rules
from organization.models import Role
from web.forms import ReasonForm

_ACTIONS = [
    "edit_incident", "accept_incident", "close_incident", "reopen_incident", "cancel_incident", "edit_timeline",
    "edit_tellings", "edit_measures", "answer_duties", "exempt_notice", "open_spread",
]  # fmt: skip
# What each panel of the page shows beside the case itself: its part of the template's context.
Panel = Callable[[HttpRequest, Incident], dict[str, Any]]
PANELS: Sequence[Panel] = (
    timeline_panel, characters_panel, duties_panel, tellings_panel, measures_panel, statements_panel,
    publication_panel, spreads_panel, similar_panel,
)  # fmt: skip


@require_GET
def view_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """事故: what is known of the case, and what may be done next."""
    incident = find_incident(request, "view_incident", pk)
    occurred = incident.occurred_on
    context: dict[str, Any] = {
        "incident": incident,
        "may": rules.allowed(request.user, _ACTIONS, incident),
        "links": linked(incident),
        "year_label": fiscal_year.label(fiscal_year.of_span(occurred.start, occurred.end)) if occurred.start else "",
    }
    for panel in PANELS:
        context |= panel(request, incident)
    return render(request, "incidents/incident.html", context)


def report_incident(request: HttpRequest) -> HttpResponse:
    """事故の報告 by a department."""
    rules.require_action(request.user, "report_incident")
    form = ReportIncidentForm(request.POST or None, actor=request.user)
    service = partial(services.report_incident, on=timezone.localdate())
    return answer_service(request, form, "事故の報告", "報告する", service)


def edit_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """事故の編集."""
    incident = find_incident(request, "edit_incident", pk)
    for_office = Role.OFFICE in request.user.roles_today
    shown = EditIncidentForm.of(incident)
    form = EditIncidentForm(request.POST or None, for_office=for_office, incident=incident, initial=shown)
    service = partial(services.edit_incident, incident, on=timezone.localdate())
    return answer_service(request, form, "事故の編集", "保存", service, incident)


@require_POST
def accept_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """事故の受付."""
    return take_step(request, "accept_incident", pk, services.accept_incident, "受け付けました。")


@require_POST
def close_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """事故の終了."""
    service = partial(services.close_incident, on=timezone.localdate())
    return take_step(request, "close_incident", pk, service, "終了にしました。")


def reopen_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """終了の取消し."""
    incident = find_incident(request, "reopen_incident", pk)
    service = partial(services.reopen_incident, incident)
    return answer_service(
        request, ReasonForm(request.POST or None), "終了の取消し", "対応中にもどす", service, incident
    )


def cancel_incident(request: HttpRequest, pk: int) -> HttpResponse:
    """事故の取消."""
    incident = find_incident(request, "cancel_incident", pk)
    service = partial(services.cancel_incident, incident)
    return answer_service(request, ReasonForm(request.POST or None), "事故の取消", "取り消す", service, incident)
