"""だれに知らせたかのページ."""

from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from common.views import as_of
from incidents.forms.tellings import EditTellingForm, TellingForm
from incidents.models import Incident, Telling
from incidents.services import tellings as services
from incidents.views.answering import answer_service, find_incident
from web.forms import ReasonForm


def tellings_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """だれに知らせたか by the day asked, the first told first; a day given only as a month stays where it begins."""
    asked = request.GET.get("as_of", "")
    rows = incident.tellings.as_of(as_of(request).day) if asked else incident.tellings.in_use()
    return {"tellings": rows.select_related("letter")}


def edit_tellings(request: HttpRequest, pk: int) -> HttpResponse:
    """知らせの記入: one more, and those that stand."""
    incident = find_incident(request, "edit_tellings", pk)
    form = TellingForm(request.POST or None, request.FILES or None, on=timezone.localdate())
    service = partial(services.edit_tellings, incident)
    context = tellings_panel(request, incident)
    return answer_service(
        request, form, "だれに知らせたか", "加える", service, incident,
        to=_page(incident), template="incidents/edit_tellings.html", context=context,
    )  # fmt: skip


def edit_telling(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """知らせの編集."""
    incident, telling = _find(request, "edit_telling", pk, row)
    form = EditTellingForm(request.POST or None, on=timezone.localdate(), initial=EditTellingForm.of(telling))
    service = partial(services.edit_telling, telling)
    return answer_service(request, form, "知らせの編集", "保存", service, incident, to=_page(incident))


def remove_telling(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """知らせの取消し, with its reason."""
    incident, telling = _find(request, "remove_telling", pk, row)
    service = partial(services.remove_telling, telling)
    form = ReasonForm(request.POST or None)
    return answer_service(request, form, "知らせの取消し", "取り消す", service, incident, to=_page(incident))


def _find(request: HttpRequest, action: str, pk: int, row: int) -> tuple[Incident, Telling]:
    incident = find_incident(request, action, pk)
    return incident, get_object_or_404(incident.tellings.in_use(), pk=row)


def _page(incident: Incident) -> str:
    return reverse("edit_tellings", args=[incident.pk])
