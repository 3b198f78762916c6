"""一件ごとのページの部品: a step that answers a POST, and one form for one service."""

from collections.abc import Callable, Mapping
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from common.views import answer_form, go_to
from common.wareki import format_date
from history import conflicts
from history.errors import DomainError, StaleEdit
from web.forms import CaseForm


def answer_step(request: HttpRequest, row: Any, service: Callable[..., Any], done: str) -> HttpResponse:
    """One step on `row` by POST; its refusal is told on the row's page."""
    try:
        service(row, actor=request.user)
    except DomainError as refusal:
        messages.error(request, str(refusal))
    else:
        messages.success(request, done)
    return go_to(request, row.get_absolute_url())


def answer_service(
    request: HttpRequest,
    form: CaseForm,
    service: Callable[..., Any],
    *,
    heading: str,
    button: str,
    template: str,
    to: str = "",
    context: Mapping[str, Any] | None = None,
) -> HttpResponse:
    """One form, one service, and to the page of what it saved, or `to`; what is refused stays in the form.

    `template` shows the form, with more `context`, where the page holds more than that.
    """
    differences: list[conflicts.Difference] = []
    if form.is_bound and form.is_valid():
        try:
            saved = service(actor=request.user, **form.arguments())
        except StaleEdit as stale:
            differences = conflicts.refuse_form(form, stale, conflicts.reopened(form, form.of(stale.current)))
        except (DomainError, ValidationError) as refusal:
            conflicts.tell(form, refusal)
        else:
            messages.success(request, f"保存しました（{heading}、{format_date(timezone.localdate())}）。")
            return go_to(request, to or saved.get_absolute_url())
    shown = {**(context or {}), "form": form, "heading": heading, "button": button, "differences": differences}
    return answer_form(request, template, shown, invalid=form.is_bound)
