"""事故: the page of one case, a department's report, and what the office does with it."""

from collections.abc import Callable, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from common import fiscal_year
from incidents.forms.case import EditIncidentForm, ReportIncidentForm
from incidents.links import linked
from incidents.models import Incident
from incidents.services import reporting as services
from incidents.views.answering import INCIDENTS, IncidentFormView, find_incident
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
from web.editing import ActionView
from web.forms import ReasonForm

_ACTIONS = [
    "edit_incident", "accept_incident", "close_incident", "reopen_incident", "cancel_incident", "edit_timeline",
    "edit_tellings", "edit_measures", "answer_duties", "exempt_notice", "open_spread", "settle_severity",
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


class ReportIncidentView(IncidentFormView):
    form_class = ReportIncidentForm
    form_takes = {"actor": "user"}
    service = services.report_incident
    heading = "事故の報告"
    submit_label = "報告する"
    queryset = None


class EditIncidentView(IncidentFormView):
    form_class = EditIncidentForm
    service = services.edit_incident
    heading = "事故の編集"

    def form_options(self) -> dict[str, Any]:
        return {"for_office": Role.OFFICE in self.user.roles_today, "incident": self.object}


class AcceptIncidentView(ActionView):
    queryset = INCIDENTS
    service = services.accept_incident
    success_message = "受け付けました。"


class CloseIncidentView(ActionView):
    queryset = INCIDENTS
    service = services.close_incident
    success_message = "終了にしました。"


class ReopenIncidentView(IncidentFormView):
    form_class = ReasonForm
    service = services.reopen_incident
    heading = "終了の取消し"
    submit_label = "対応中にもどす"


class CancelIncidentView(IncidentFormView):
    form_class = ReasonForm
    service = services.cancel_incident
    heading = "事故の取消"
    submit_label = "取り消す"
