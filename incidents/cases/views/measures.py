"""再発防止策のページ."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.http import HttpRequest
from django.urls import reverse

from incidents.cases.forms.measures import EditMeasureForm, MeasureForm, RemoveMeasureForm, ReportMeasureForm
from incidents.cases.services import measures as services
from incidents.cases.views.answering import IncidentFormView, PartFormView
from incidents.models import Incident, Measure
from nerima_core.common.views import requested_date
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView


@dataclass(frozen=True)
class Shown:
    """措置 on a day: whether it was done by then, else how many days are left (None: no day was set)."""

    measure: Measure
    is_done: bool
    days_left: int | None
    on: date


def measures_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """再発防止策 as of the day asked, the open ones first."""
    return {"measures": _shown(incident.measures.in_use().select_related("department"), requested_date(request).day)}


class EditMeasuresView(IncidentFormView):
    form_class = MeasureForm
    service = services.edit_measures
    heading = "再発防止策"
    submit_label = "追加"
    template_name = "incidents/edit_measures.html"

    def page_context(self, form: Any) -> dict[str, Any]:
        return measures_panel(self.request, self.object)

    def get_next_url(self, result: Any) -> Any:
        return self.request.path


class EditMeasureView(PartFormView):
    form_class = EditMeasureForm
    form_takes = {"measure": "object"}
    service = services.edit_measure
    heading = "再発防止策の編集"
    parts = "measures"


class RemoveMeasureView(PartFormView):
    form_class = RemoveMeasureForm
    service = services.remove_measure
    heading, explanation, submit_label = "再発防止策の取消し", "{object.text}", "取消し"
    success_message = "再発防止策の1件を取り消しました。経過は履歴に残ります。"
    parts = "measures"


class ReportMeasureView(ServiceFormView):
    """It shows the measure alone, because its owner may not see the incident."""

    queryset = Measure.objects.filter(is_removed=False)
    form_class = ReportMeasureForm
    service = services.report_measure
    heading, explanation, submit_label = "措置の完了の報告", "{object.text}", "完了を報告"
    success_message = "完了を報告しました。"
    subject = None

    def get_initial(self) -> dict[str, Any]:
        return {"done_on": self.object.done_on or self.today}

    def get_back_url(self) -> str:
        incident = self.object.incident
        return (
            str(incident.get_absolute_url()) if rules.may_on(self.user, "view_incident", incident) else reverse("home")
        )

    def get_next_url(self, result: Measure) -> str:
        return self.get_back_url()


def _shown(measures: Iterable[Measure], on: date) -> list[Shown]:
    rows = []
    for measure in measures:
        is_done = bool(measure.done_on and measure.done_on <= on)
        left = (measure.due_on - on).days if measure.due_on and not is_done else None
        rows.append(Shown(measure, is_done, left, on))
    return sorted(rows, key=lambda row: row.is_done)
