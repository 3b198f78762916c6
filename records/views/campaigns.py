"""照会の実施のページ: one step of what departments are asked, with a page of its own that says what it does."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from common.views import answer_form, go_to
from history.errors import DomainError
from web.forms import StepForm


@dataclass(frozen=True)
class CampaignStep:
    """One step: who carries it out, and the words of its page; `done` is told with what it answers."""

    action: str
    service: Callable[..., Any]
    button: str
    explanation: str
    done: str
    refuses: bool = False
    form: type[StepForm] = StepForm


def step_view(step: CampaignStep, find: Callable[..., Any]) -> Callable[..., HttpResponse]:
    """The page of a step; `find` (request, action, what the address names) → what it is a step of."""

    def view(request: HttpRequest, **named: int) -> HttpResponse:
        campaign = find(request, step.action, **named)
        form = step.form(request.POST if request.method == "POST" else None)
        service = partial(step.service, campaign, actor=request.user, on=timezone.localdate())
        context = {"step": step, "subject": campaign, "back": campaign.get_absolute_url()}
        return take_step(request, form, service, context, step.done)

    view.__doc__ = step.explanation
    return view


def take_step(
    request: HttpRequest, form: StepForm, service: Callable[..., Any], context: dict[str, Any], done: str
) -> HttpResponse:
    """Ask, carry out, go back; a refusal is shown on the step's own page with what was typed."""
    if form.is_valid():
        try:
            result = service(**form.arguments())
        except DomainError as refusal:
            form.add_error(None, str(refusal))
        except ValidationError as refusal:
            form.add_error(None, refusal.messages)
        else:
            messages.success(request, done.format(result=result))
            return go_to(request, context["back"])
    return answer_form(request, "records/campaign_step.html", context | {"form": form}, invalid=form.is_bound)
