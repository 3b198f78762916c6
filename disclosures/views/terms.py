"""期限を動かすことのページ: 補正, extension and the notice of 84条; and the panels that lead there."""

from datetime import date
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone

from disclosures.forms.terms import AskCorrectionForm, ExtendForm, MassForm, SettleCorrectionForm
from disclosures.models import DisclosureRequest, RequestCorrection, RequestStatus
from disclosures.services import corrections, extending
from disclosures.services.deadlines import deadline_of
from disclosures.views.answering import answer_service, find_request
from disclosures.views.guarding import confidential
from organization import rules
from web.forms import ReasonForm


def deadline_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """決定の期限 with why it is that day, and the days left of each end while nothing is decided."""
    deadline = deadline_of(case)
    today = timezone.localdate()
    runs = case.status == RequestStatus.OPEN

    def left(day: date | None) -> int | None:
        return (day - today).days if runs and day else None

    return {"deadline": deadline, "days_left": left(deadline.day), "part_left": left(deadline.part_by)}


def corrections_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """補正, with its text for whoever works on the request."""
    rows = list(case.corrections.standing())
    for row in rows:
        row.case = case
    reads = bool(rows) and rules.may_on(request.user, "read_request_subject", case)
    return {"corrections": [(row, row.opened("text") if reads else "") for row in rows]}


@confidential
def ask_request_correction(request: HttpRequest, pk: int) -> HttpResponse:
    """補正の求め."""
    case = find_request(request, "ask_request_correction", pk)
    today = timezone.localdate()
    form = AskCorrectionForm(request.POST or None, initial={"asked_on": today})
    service = partial(corrections.ask_request_correction, case, on=today)
    return answer_service(request, form, "補正を求める", "保存", service, case, to=case.get_absolute_url())


def settle_request_correction(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """補正の完了."""
    case, correction = _find(request, "settle_request_correction", pk, row)
    today = timezone.localdate()
    form = SettleCorrectionForm(request.POST or None, initial={"corrected_on": correction.corrected_on or today})
    service = partial(corrections.settle_request_correction, correction, on=today)
    return answer_service(request, form, "補正の完了", "保存", service, case, to=case.get_absolute_url())


def take_back_request_correction(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """補正の取消し."""
    case, correction = _find(request, "take_back_request_correction", pk, row)
    service = partial(corrections.take_back_request_correction, correction)
    form = ReasonForm(request.POST or None)
    return answer_service(request, form, "補正の取消し", "取り消す", service, case, to=case.get_absolute_url())


def extend_request(request: HttpRequest, pk: int) -> HttpResponse:
    """決定の期限の延長."""
    case = find_request(request, "extend_request", pk)
    today = timezone.localdate()
    shown = ExtendForm.of(case) | {"extended_on": case.extended_on or today}
    service = partial(extending.extend_request, case, on=today)
    form = ExtendForm(request.POST or None, initial=shown)
    return answer_service(request, form, "決定の期限の延長", "延長する", service, case)


def notify_mass(request: HttpRequest, pk: int) -> HttpResponse:
    """期限の特例の通知."""
    case = find_request(request, "notify_mass", pk)
    today = timezone.localdate()
    shown = MassForm.of(case) | {"mass_notified_on": case.mass_notified_on or today}
    service = partial(extending.notify_mass, case, on=today)
    form = MassForm(request.POST or None, initial=shown)
    return answer_service(request, form, "期限の特例の通知", "保存", service, case)


def take_back_extension(request: HttpRequest, pk: int) -> HttpResponse:
    """延長・期限の特例の取消し."""
    case = find_request(request, "take_back_extension", pk)
    service = partial(extending.take_back_extension, case)
    form = ReasonForm(request.POST or None)
    return answer_service(request, form, "延長・期限の特例の取消し", "取り消す", service, case)


def _find(request: HttpRequest, action: str, pk: int, row: int) -> tuple[DisclosureRequest, RequestCorrection]:
    case = find_request(request, action, pk)
    return case, get_object_or_404(case.corrections.standing(), pk=row)
