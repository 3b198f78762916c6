"""事務: its page, and how it is registered, edited, ended and taken back."""

from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from incidents.models import Incident
from nerima_core.common.assessment_rules import BANDS, MANY_HANDLERS
from nerima_core.common.views import requested_date
from nerima_core.files.gate.queries import flagged_files
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.assessments import ASSESSMENTS
from nerima_core.web.forms import ReasonForm
from oversight.assessments.forms.works import EditWorkForm, EndWorkForm, RegisterWorkForm
from oversight.assessments.models import AssessedWork, Assessment
from oversight.assessments.services import works as services
from oversight.assessments.services.keeping import count_assessed_work
from oversight.assessments.standing import Standing, standings
from oversight.assessments.steps import AssessmentProgress
from oversight.assessments.thresholds import told
from oversight.assessments.uploads import current_files
from oversight.assessments.views.base import WorkFormView
from registry.activities.consistency.queries import marks


@require_GET
def view_assessedwork(request: HttpRequest, pk: int) -> HttpResponse:
    """事務: what is due, the しきい値判断 of any day, its assessments and what they rest on."""
    asked, today = requested_date(request), timezone.localdate()
    work = rules.find(AssessedWork.objects.standing(), request.user, "view_assessedwork", pk=pk)
    may = rules.allowed(request.user, ASSESSMENTS, work)
    rows = AssessedWork.objects.filter(pk=work.pk).select_related("activity")
    (standing,) = standings(rows, asked.day)
    now = standing if asked.day == today else standings(rows, today)[0]
    if now.running or (work.ended_on is not None and work.ended_on <= today):
        may.discard("start_assessment")
    if now.running or now.done:  # it was assessed: it ends, and is not taken back
        may.discard("remove_assessed_work")
    may |= {action for action in ("settle_severity", "bring_matter") if rules.may(request.user, action)}
    rounds = _rounds(work, now)
    context = {
        "work": standing.work,
        "misfits": marks(request.user, work, today),
        "may": may,
        "as_of": asked,
        "standing": standing,
        "steps": AssessmentProgress(now, may, today).steps(),
        "persons": told(standing.threshold.persons),
        "handlers": told(standing.threshold.handlers),
        "bands": [(band.persons, band.level.label, band.grave_level.label) for band in reversed(BANDS)],
        "many_handlers": MANY_HANDLERS,
        "figures": work.figures.standing(),
        "looks": work.looks.standing(),
        "rounds": rounds,
        "flagged_files": flagged_files(file for row, sheets in rounds for file in current_files(row, sheets)),
        **_accidents(request, standing),
    }
    return render(request, "assessments/assessed_work.html", context)


class RegisterAssessedWorkView(WorkFormView):
    form_class = RegisterWorkForm
    form_takes = {"actor": "user"}
    service = services.register_assessed_work
    creates = True
    heading = "評価の対象の事務の登録"
    submit_label = "登録"

    def get_initial(self) -> dict[str, Any]:
        asked, names = self.request.GET, ("name", "activity", "department", "held_from", "persons")
        return {name: asked[name] for name in names if name in asked}

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        given = form.arguments()
        figures = {name: given.pop(name) for name in ("persons", "handlers")}
        work = self.call_service(**given)
        if any(number is not None for number in figures.values()):
            count_assessed_work(work, counted_on=self.today, on=self.today, actor=self.user, **figures)
        return work


class EditAssessedWorkView(WorkFormView):
    form_class = EditWorkForm
    service = services.edit_assessed_work
    heading = "事務の編集"

    def form_options(self) -> dict[str, Any]:
        return {"for_office": Role.OFFICE in self.user.roles_today}


class EndAssessedWorkView(WorkFormView):
    form_class = EndWorkForm
    service = services.end_assessed_work
    heading = "事務の終了"


class RemoveAssessedWorkView(WorkFormView):
    form_class = ReasonForm
    service = services.remove_assessed_work
    heading = "事務の取消し"
    submit_label = "取消し"
    success_url = "assessed_work_list"


def _rounds(work: AssessedWork, now: Standing) -> list[tuple[Assessment, list[Any]]]:
    """The assessments, the newest first, each with the versions of its 評価書; two statements."""
    rows = work.assessments.standing().prefetch_related("sheets__file")
    order = {row.pk: place for place, row in enumerate([*([now.running] if now.running else []), *now.finished])}
    found = sorted(rows, key=lambda row: (order.get(row.pk, len(order)), -row.pk))
    return [(row, [sheet for sheet in row.sheets.all() if not sheet.is_removed]) for row in found]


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
