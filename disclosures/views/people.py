"""請求者のページ: name and address in answer to a purpose, for this once; each look stays written down."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_POST

from common.views import answer_form
from disclosures.forms.people import EditRequesterForm, LookForm
from disclosures.models import DisclosureRequest, RequesterIdentity
from disclosures.services import people as services
from disclosures.views.answering import answer_service, find_request
from disclosures.views.guarding import confidential
from history import conflicts
from history.errors import DomainError
from organization import rules
from web.forms import CaseForm, ReasonForm

SHOWN_LOOKS = 10


def requester_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """請求者: who looked when, and the box for a purpose; no name."""
    return {"looks": _looks(case), "look_form": LookForm(auto_id="id_look_%s")}


@confidential
def look_at_requester(request: HttpRequest, pk: int) -> HttpResponse:
    """請求者の閲覧, for who works on the request."""
    form = LookForm(request.POST or None)
    return _look(request, pk, "look_at_requester", form, services.look_at_requester)


@confidential
def unlock_requester(request: HttpRequest, pk: int) -> HttpResponse:
    """請求者の閲覧（監査）, with a reason."""
    return _look(request, pk, "unlock_requester", ReasonForm(request.POST or None), services.unlock_requester)


@confidential
@require_POST
def edit_requester(request: HttpRequest, pk: int) -> HttpResponse:
    """請求者の氏名・住所の編集: the form stands on the page of a look."""
    case = find_request(request, "edit_requester", pk)
    form = EditRequesterForm(request.POST, actor=request.user)
    service = partial(services.edit_requester, case)
    return answer_service(request, form, "請求者の氏名・住所の編集", "保存", service, case)


def _look(
    request: HttpRequest, pk: int, action: str, form: CaseForm, service: Callable[..., dict[str, str]]
) -> HttpResponse:
    case = find_request(request, action, pk)
    if form.is_bound and form.is_valid():
        try:
            person = service(case, actor=request.user, **form.arguments())
        except (DomainError, ValidationError) as refusal:
            conflicts.tell(form, refusal)
        else:
            return _shown(request, case, person)
    context = {"form": form, "heading": "請求者を見る", "button": "見る", "case": case}
    return answer_form(request, "disclosures/request_form.html", context, invalid=form.is_bound)


def _shown(request: HttpRequest, case: DisclosureRequest, person: dict[str, str]) -> HttpResponse:
    labels = {field.name: str(field.verbose_name) for field in RequesterIdentity._meta.fields}
    initial = person | {"lock": case.lock}
    context = {
        "case": case,
        "person": [(labels[name], text) for name, text in person.items() if text],
        "looks": _looks(case),
        "may": rules.allowed(request.user, ["edit_requester", "repeat_request"], case),
        "form": EditRequesterForm(initial=initial, actor=request.user),
    }
    return render(request, "disclosures/requester.html", context)


def _looks(case: DisclosureRequest) -> list[Any]:
    return list(case.looks.at_names().select_related("user")[:SHOWN_LOOKS])
