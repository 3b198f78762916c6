"""提出前の点検のページ: what the rules found, where it is mended, and the answers 「該当なし」."""

from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_POST

from nerima_core.common.field_values import typed_in
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.error_handling import errors_to_form, errors_to_message
from registry.records.models import Proposal
from registry.records.proposals.late_filings import late_filing
from registry.records.proposals.views.base import PROPOSALS
from registry.records.review.checks import RULES
from registry.records.review.checks.places import Place, places
from registry.records.review.checks.running import Checked, check_file
from registry.records.review.forms.checks import AnswerCheckForm
from registry.records.review.services import checks as services
from registry.records.sheets.views.closing import answer_closed


@dataclass(frozen=True)
class CheckCard:
    """One finding on the page: the result, where it is mended, and the form for an answer (None: not theirs)."""

    result: Checked
    places: list[Place]
    form: AnswerCheckForm | None


def proposal_checks(request: HttpRequest, pk: int) -> HttpResponse:
    """提出前の点検; `?number=` answers only how many are open, for the file's own page."""
    proposal = rules.find(PROPOSALS, request.user, "proposal_checks", pk=pk)
    if "number" in request.GET:
        return render(request, "records/_checks_number.html", {"checks": check_file(proposal)})
    return render(request, "records/proposal_checks.html", _context(request.user, proposal))


@require_POST
def answer_check(request: HttpRequest, pk: int, rule: str) -> HttpResponse:
    """該当なしの答え: written, or the page once more with what was typed."""
    form = _form(_known(rule), data=request.POST)
    try:
        proposal = rules.find(PROPOSALS, request.user, "answer_check", pk=pk)
    except rules.NotPermitted as refusal:
        row = PROPOSALS.get(pk=pk)
        return answer_closed(request, row, "点検への回答", row, refusal, typed_in(form))
    if form.is_valid():
        with errors_to_form(form):
            services.answer_check(proposal, rule=rule, actor=request.user, **form.cleaned_data)
            messages.success(request, f"「{RULES[rule].name}」に該当なしと回答しました。")
            return _back(request, proposal, rule)
    context = _context(request.user, proposal, {rule: form})
    return render_form(request, "records/proposal_checks.html", context, invalid=True)


@require_POST
def take_back_answer(request: HttpRequest, pk: int, rule: str) -> HttpResponse:
    """答えの取消し."""
    proposal = rules.find(PROPOSALS, request.user, "take_back_answer", pk=pk)
    lock = parse_pk(request.POST.get("lock", ""))
    with errors_to_message(request):
        services.take_back_answer(proposal, rule=_known(rule), lock=-1 if lock is None else lock, actor=request.user)
        messages.success(request, f"「{RULES[rule].name}」への回答を取り消しました。")
    return _back(request, proposal, rule)


def _context(user: User, proposal: Proposal, typed: dict[str, AnswerCheckForm] | None = None) -> dict[str, Any]:
    """The page; `typed`: the form that was refused, by its rule."""
    checks = check_file(proposal)
    open_now = rules.allowed(user, ("answer_check", "edit_proposal"), proposal)
    cards = [_card(one, checks.reading, open_now, typed or {}) for one in checks.found]
    # A late filing is among the findings only until it is explained.
    late = late_filing(proposal, checks.reading.records) if proposal.late_reason else None
    context = {"proposal": proposal, "checks": checks, "cards": cards, "late": late}
    return context | {"refused": (typed or {}).values(), "may_edit": "edit_proposal" in open_now}


def _card(one: Checked, reading: Any, open_now: set[str], typed: dict[str, AnswerCheckForm]) -> CheckCard:
    code = one.rule.code
    form = None
    if "answer_check" in open_now and not one.is_stop:
        answer = one.answer
        initial = {"reason": answer.reason if answer else "", "lock": one.lock}
        form = typed.get(code) or _form(code, initial=initial)
    return CheckCard(one, places(one, reading, may_edit="edit_proposal" in open_now), form)


def _form(code: str, **given: Any) -> AnswerCheckForm:
    return AnswerCheckForm(given.get("data"), initial=given.get("initial"), auto_id=f"{code}_%s")


def _known(rule: str) -> str:
    if rule not in RULES:
        raise Http404
    return rule


def _back(request: HttpRequest, proposal: Proposal, rule: str) -> HttpResponse:
    return htmx_redirect(request, f"{reverse('proposal_checks', args=[proposal.pk])}#check-{rule}")
