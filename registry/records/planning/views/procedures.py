"""The procedure finder (必要な手続を調べる): its questions, the resulting procedures, and creating the proposal."""

from functools import partial
from typing import Any, cast

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.organization.models import User
from nerima_core.web.double_submit import create_once
from nerima_core.web.error_handling import errors_to_form
from registry.records.models import Partner
from registry.records.planning.deadlines import Deadlines
from registry.records.planning.forms import QuestionsForm, StartProposalForm, intention_choices
from registry.records.planning.procedures import further_procedures, open_sheets
from registry.records.planning.services import planning
from registry.records.sheets.kinds import KINDS

# The query parameter that requests the result page. Without it the query only prefills the answers.
ANSWERED = "answered"


@require_http_methods(["GET", "HEAD", "POST"])
def find_procedures(request: HttpRequest) -> HttpResponse:
    """Show the procedure finder's questions or their result, and create the proposal on POST.

    The answers travel in the query string, so that Back and "edit answers" (回答を修正) keep them.
    """
    options: dict[str, Any] = {"actor": request.user, "day": timezone.localdate()}
    if ANSWERED in request.GET or request.method == "POST":
        form = QuestionsForm(request.GET, **options)
        if form.is_valid():
            return _result(request, form)
    else:
        form = QuestionsForm(initial=request.GET.dict() | {"kind": request.GET.getlist("kind")}, **options)
    context = {"form": form, "partners": Partner.objects.values_list("name", flat=True)}
    context["kinds"] = [KINDS[code] for code, _ in intention_choices()]
    return render_form(request, "records/find_procedures.html", context, invalid=form.is_bound)


def _result(request: HttpRequest, questions: QuestionsForm) -> HttpResponse:
    plan = questions.plan()
    data = request.POST if request.method == "POST" else None
    form = StartProposalForm(data, initial={"title": plan.title})
    if form.is_valid():
        start = partial(planning.start_proposal, plan, actor=cast(User, request.user), **form.cleaned_data)
        with errors_to_form(form):
            proposal = create_once(request, start, draft_name="title")
            messages.success(request, "案件を作成しました。続けて質問に答えてください。")
            return htmx_redirect(request, "resume_proposal", pk=proposal.pk)
    answers = request.GET.copy()
    answers.pop(ANSWERED, None)
    procedures = further_procedures(plan, timezone.localdate())
    context = {
        "plan": plan,
        "drafts": planning.similar_drafts(plan),
        "form": form,
        "sheets": [(kind.label, questions.reason_for(kind)) for kind in plan.kinds],
        "open_sheets": open_sheets(plan),
        "deadline": Deadlines(timezone.localdate()).of(plan.kinds, plan.start) if plan.kinds else None,
        "procedures": procedures,
        "first_needed": None if plan.kinds else next((one for one in procedures if one.is_needed), None),
        "answers": answers.urlencode(),
    }
    return render_form(request, "records/found_procedures.html", context, invalid=form.is_bound)
