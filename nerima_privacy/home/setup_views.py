"""Views for the initial setup (初期設定): its eight questions, and then the settings that remain to be made."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET, require_POST

from nerima_core.common import municipality
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.error_handling import errors_to_form
from nerima_privacy.home.first_run.forms import QuestionsForm
from nerima_privacy.home.first_run.open_settings import open_settings
from nerima_privacy.home.first_run.services import ACTION, is_setup_done, start_municipality
from nerima_privacy.home.starting import lacking

_QUESTIONS = "home/first_run/questions.html"


@require_GET
def first_steps(request: SignedInRequest) -> HttpResponse:
    if is_setup_done() or not rules.may(request.user, ACTION):
        context = {"settings": open_settings(request.user), "lacks_choices": bool(lacking())}
        return render(request, "home/first_steps.html", context)
    form = QuestionsForm(initial={"name": municipality.current().name})
    return render(request, _QUESTIONS, {"form": form, "answers": form.answers()})


@require_POST
def answer_first_questions(request: SignedInRequest) -> HttpResponse:
    """Save the answers to the initial setup questions and redirect to the home page, or redisplay the form.

    If the POST has `preview`, nothing is saved and no validation errors are shown.
    """
    form, before = QuestionsForm(request.POST), municipality.current()
    answers = form.answers()
    if "preview" in request.POST:
        form = QuestionsForm(initial={field.name: field.data for field in form})
    elif form.is_valid():
        with errors_to_form(form):
            ward = start_municipality(answers, actor=request.user)
            messages.success(request, f"{ward}の設定を保存しました。「未確認」の設定は、後から確認できます。")
            return htmx_redirect(request, "home")
        municipality.remember(before)
    return render_form(request, _QUESTIONS, {"form": form, "answers": answers}, invalid=form.is_bound)
