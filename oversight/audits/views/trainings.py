"""研修のページ: who was taught what, and how many came."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.web.columns import DATE, Column, ColumnKind, extra_column
from nerima_core.web.filters import LinkFilter, YearParameter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from oversight.audits.forms.trainings import EditTrainingForm, TrainingForm
from oversight.audits.independence import same_work
from oversight.audits.models import Training, TrainingKind
from oversight.audits.services import trainings as services

_TRAININGS = Training.objects.select_related("kind", "department__parent", "partner", "material", "measure__incident")


class TrainingListView(ListView):
    title = "研修"
    caption = "研修の一覧。新しい実施日の順。"
    queryset = Training.objects.standing().select_related("kind", "department__parent", "partner")
    ordering = ["-held_on", "-pk"]
    columns = [
        Column("件名", str, link=True),
        Column("種別", "kind.name"),
        Column("実施日", "held_on", DATE),
        Column("対象", "whom"),
        Column("参加した人数", "turnout", "nowrap", export_value=lambda row: FigureText(row.turnout)),
        extra_column("年度", "held_on", ColumnKind.YEAR),
        extra_column("参加者数", "attended", ColumnKind.NUMBER, unknown=(None,)),
        extra_column("対象者数", "invited", ColumnKind.NUMBER, unknown=(None,)),
    ]
    department = "department"
    filters = [
        YearParameter(field="held_on"),
        LinkFilter("kind", queryset=TrainingKind.objects.all(), describe="種別：{}".format),
        LinkFilter("department", queryset=Department.objects.all(), describe=lambda one: one.full_name),
    ]
    clearable = False
    create = ("record_training", "研修を登録")

    def filter_department(self, rows: Any, department: Department) -> Any:
        return rows.filter(department__in=same_work(department, self.today))


@require_GET
def view_training(request: HttpRequest, pk: int) -> HttpResponse:
    """研修; the incident behind it only for who may see that."""
    training = rules.find(_TRAININGS, request.user, "view_training", pk=pk)
    case = training.measure.incident if training.measure else None
    context = {
        "training": training,
        "may": rules.allowed(request.user, ["edit_training", "cancel_training"], training),
        "may_see_case": case is not None and rules.may_on(request.user, "view_incident", case),
    }
    return render(request, "audits/training.html", context)


class TrainingFormView(ServiceFormView):
    queryset = _TRAININGS
    list_page = ("研修", "training_list")


class RecordTrainingView(TrainingFormView):
    form_class = TrainingForm
    form_takes = {"actor": "user"}
    service = services.record_training
    creates = True
    heading = "研修の記録"
    submit_label = "登録"
    queryset = None


class EditTrainingView(TrainingFormView):
    form_class = EditTrainingForm
    form_takes = {"actor": "user", "training": "object"}
    service = services.edit_training
    heading = "研修の記録の編集"


class CancelTrainingView(TrainingFormView):
    form_class = ReasonForm
    service = services.cancel_training
    heading = "研修の記録の取消し"
    submit_label = "取消し"
