"""事務: its page, and how it is registered, edited, ended and taken back."""

from dataclasses import dataclass
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from assessments.forms.works import EditWorkForm, EndWorkForm, RegisterWorkForm
from assessments.models import AssessedWork, Assessment, AssessmentStatus
from assessments.points import Point
from assessments.procedure import Step, next_step, steps_of
from assessments.services import works as services
from assessments.standing import Standing, Ward, standings, ward_on
from assessments.thresholds import told
from assessments.views.base import WorkFormView
from common.protection import BANDS, MANY_HANDLERS
from common.views import as_of
from incidents.models import Incident
from organization import rules
from organization.models import Role
from web.forms import ReasonForm

_ACTIONS = [
    "edit_assessed_work", "end_assessed_work", "remove_assessed_work", "count_assessed_work", "remove_work_figure",
    "look_at_assessment", "remove_look", "start_assessment", "take_over_assessment", "hear_assessment",
    "review_assessment", "submit_assessment", "publish_assessment", "drop_assessment", "correct_assessment",
    "attach_assessment_sheet", "remove_assessment_sheet",
]  # fmt: skip


@dataclass(frozen=True)
class ShownPoint:
    """するべきこと with the page on which it is done, for whoever may."""

    point: Point
    days_left: int | None
    url: str


@dataclass(frozen=True)
class ShownStep:
    """手順の一つ of an assessment that runs."""

    step: Step
    is_done: bool
    is_next: bool


@require_GET
def view_assessedwork(request: HttpRequest, pk: int) -> HttpResponse:
    """事務: what is due, the しきい値判断 of any day, its assessments and what they rest on."""
    work = rules.find(AssessedWork.objects.standing(), request.user, "view_assessedwork", pk=pk)
    asked, today = as_of(request), timezone.localdate()
    ward, may = ward_on(asked.day), rules.allowed(request.user, _ACTIONS, work)
    rows = AssessedWork.objects.filter(pk=work.pk).select_related("activity")
    (standing,) = standings(rows, asked.day, ward)
    ward_now = ward if asked.day == today else ward_on(today)
    now = standing if asked.day == today else standings(rows, today, ward_now)[0]
    if now.running:
        may.discard("start_assessment")
    if now.running or now.done:  # it was assessed: it ends, and is not taken back
        may.discard("remove_assessed_work")
    if rules.may(request.user, "settle_severity"):
        may.add("settle_severity")
    context = {
        "work": standing.work,
        "may": may,
        "as_of": asked,
        "standing": standing,
        "points": [_shown(point, now, today, may) for point in now.points],
        "persons": told(standing.threshold.persons),
        "handlers": told(standing.threshold.handlers),
        "bands": [(band.persons, band.level.label, band.grave_level.label) for band in reversed(BANDS)],
        "many_handlers": MANY_HANDLERS,
        "figures": work.figures.standing(),
        "looks": work.looks.standing(),
        "rounds": _rounds(work, now, ward_now),
        **_accidents(request, standing),
    }
    return render(request, "assessments/assessed_work.html", context)


class RegisterAssessedWorkView(WorkFormView):
    form_class = RegisterWorkForm
    form_takes = {"actor": "user"}
    service = services.register_assessed_work
    heading = "評価の対象の事務の登録"
    submit_label = "登録する"


class EditAssessedWorkView(WorkFormView):
    form_class = EditWorkForm
    service = services.edit_assessed_work
    heading = "事務の編集"

    def form_options(self) -> dict[str, Any]:
        return {"for_office": Role.OFFICE in self.user.roles_today}


class EndAssessedWorkView(WorkFormView):
    form_class = EndWorkForm
    service = services.end_assessed_work
    heading = "事務の終わり"


class RemoveAssessedWorkView(WorkFormView):
    form_class = ReasonForm
    service = services.remove_assessed_work
    heading = "事務の取消し"
    submit_label = "取り消す"
    success_url = "assessed_work_list"


def _shown(point: Point, standing: Standing, today: Any, may: set[str]) -> ShownPoint:
    url = reverse(point.action, args=[standing.work.pk]) if point.action in may else ""
    return ShownPoint(point, point.days_left(today), url)


def _rounds(work: AssessedWork, now: Standing, ward: Ward) -> list[tuple[Assessment, list[ShownStep], list[Any]]]:
    """The assessments, the newest first, each with its steps and the versions of its 評価書; two statements."""
    rows = work.assessments.standing().prefetch_related("sheets__file")
    order = {row.pk: place for place, row in enumerate([*([now.running] if now.running else []), *now.done])}
    found = sorted(rows, key=lambda row: (order.get(row.pk, len(order)), -row.pk))
    return [(row, _steps(row, ward), [sheet for sheet in row.sheets.all() if not sheet.is_removed]) for row in found]


def _steps(row: Assessment, ward: Ward) -> list[ShownStep]:
    """手順 of an assessment that runs: those that can be written now are those done and the next one."""
    if row.status != AssessmentStatus.RUNNING:
        return []
    following = next_step(row, ward.policy, timezone.localdate())
    return [
        ShownStep(step, is_done=getattr(row, step.field) is not None, is_next=step == following)
        for step in steps_of(row, ward.policy)
    ]


def _accidents(request: HttpRequest, standing: Standing) -> dict[str, Any]:
    """重大事故: those that this person may read, by name; the others are counted."""
    keys = [accident.incident.pk for accident in standing.accidents]
    rows = Incident.objects.filter(pk__in=keys)
    seen = set(rules.permitted(rows, request.user, "view_incident").values_list("pk", flat=True)) if keys else set()
    hidden = [accident for accident in standing.accidents if accident.incident.pk not in seen]
    return {
        "accidents": [accident for accident in standing.accidents if accident.incident.pk in seen],
        "hidden_accidents": sum(one.is_settled for one in hidden),
        "hidden_unsettled": sum(not one.is_settled for one in hidden),
        "unsettled": sum(not one.is_settled for one in standing.accidents),
    }
