"""The desk's page. The next step's own view runs inside it, and so does the form of the decision."""

from dataclasses import replace
from urllib.parse import urlencode

from django.contrib import messages
from django.db import connection
from django.http import HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET, require_POST

from common.repeated_reads import shares_reads
from common.views import go_to
from disclosures.cases import related_rows
from disclosures.cases.steps import steps_of
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.handling import answering
from disclosures.cases.steps.progress import Progress
from disclosures.cases.views import case as panels
from disclosures.cases.views.answering import find_request
from disclosures.cases.wording import present_subject
from disclosures.decisions.outcomes import draft_of
from disclosures.decisions.services.drafts import is_changeable, reopen_decision
from disclosures.desk import bends
from disclosures.desk.embedded_steps import CHANGE, Embedded, embed
from disclosures.desk.letter_step import KIND
from disclosures.letters.latest import offered_letter
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services import SHEET, words_of
from disclosures.letters.subjects import letter_of
from disclosures.models import DisclosureRequest, Letter, LetterStatus, OutcomeKind, RequestStatus
from disclosures.requesters.services.people import note_visit
from disclosures.requesters.views.guarding import confidential
from dispatches.models import Dispatch
from organization import rules
from organization.http import SignedInRequest
from web import typed_texts
from web.inline_steps import InlineResult
from web.refusals import refusals_as_message
from web.sheets import sheet_html
from web.steps import Button, Step, awaited, current

_MOVED_ON = "画面を開いた後に、この請求の手順が変わりました。保存していません。現在の手順を確認してください。"
_IN_SUMMARY = (StepCode.RECEIPT, StepCode.REFER, StepCode.DOCUMENTS)
_DONE_IN_VIEW = 3


@confidential
@require_GET
@shares_reads
def view_disclosurerequest(request: SignedInRequest, pk: int) -> HttpResponse:
    """開示等請求. `?letter=` opens the approval or issue of that letter, and `?tab=` one of the folded parts."""
    return _respond(request, find_request(request, "view_disclosurerequest", pk))


@confidential
@require_POST
def advance_request(request: SignedInRequest, pk: int) -> HttpResponse:
    """The desk's form. `?step=` names the step that the page showed; `reopen` a decision that is to be changed."""
    case = find_request(request, "advance_request", pk)
    if "reopen" not in request.POST:
        return _respond(request, case)
    with refusals_as_message(request):
        for outcome in case.outcomes.standing():  # none after a second click
            if str(outcome.pk) == request.POST["reopen"]:
                reopen_decision(outcome, actor=request.user)
    return go_to(request, f"{case.get_absolute_url()}?{CHANGE}=1")


def _respond(request: SignedInRequest, case: DisclosureRequest) -> HttpResponse:
    may = rules.allowed(request.user, {*panels.ACTIONS, *(one.action for one in bends.BENDS)}, case)
    context = {"case": case, "may": may}
    if case.erased_on is not None:
        return render(request, "disclosures/erased_request.html", context | panels.read(request, case, panels.ERASED))
    related_rows.prefetch([case])
    if not rules.may(request.user, "view_request_outcome"):  # a department sees nothing of the decision
        own = panels.read(request, case, panels.SUMMARY)
        steps = answering(own["referrals"], case.status == RequestStatus.OPEN)
        return render(request, "disclosures/request.html", context | own | {"steps": steps})
    progress = Progress(case, may, timezone.localdate())
    steps = _with_paper(request, progress, steps_of(case, may, progress.today))
    now, embedded, typed = current(steps), Embedded(), []
    key = now.button.url if now and now.button else ""
    is_stale = request.method == "POST" and (not key or request.GET.get("step") != key)
    if now and now.button and not (is_stale or _is_standby()):
        kind = {KIND: request.GET[KIND]} if KIND in request.GET else {}
        query = urlencode({"step": key, "letter": request.GET.get("letter", ""), **kind}, safe="/")
        embedded = embed(request, progress, now.button, f"{reverse('advance_request', args=[case.pk])}?{query}")
    form = embedded.form
    if request.method == "POST" and not (form.html or form.next_url):
        messages.error(request, _MOVED_ON)
        typed = typed_texts.typed_in(request.POST)
        form = InlineResult(status=409) if typed else InlineResult(next_url=case.get_absolute_url())
    if form.next_url == case.get_absolute_url():
        return HttpResponse(status=303, headers={"Location": form.next_url})  # htmx follows it in place
    if form.next_url:
        return go_to(request, form.next_url)
    context |= panels.read(request, case, (*panels.SUMMARY, *panels.COURSE))
    asked = {"subject": context["subject"] and present_subject(case)}
    body = render_to_string("disclosures/desk/_summary.html", context | asked)
    summary = Step("請求と所管課の回答", done=True, body=body)
    done = [one for one in steps if one.done and one.code not in _IN_SUMMARY]
    earlier = [one for one in done[:-_DONE_IN_VIEW] if one.code != StepCode.DECIDED]
    listed = [one for one in steps if one.is_open or (one in done and one not in earlier)]
    context |= _beside(request, progress, embedded, awaited(steps)) | {
        "steps": [summary, *(replace(one, body=form.html) if one is now else one for one in listed)],
        "earlier": earlier,
        "bends": bends.offered(progress),
        "tab": request.GET.get("tab", ""),
        "sees_course": True,
        "typed": typed,
        "offers_change": "decide_request" in may and draft_of(case) and not embedded.is_letter_step,
        "changeable": next(filter(is_changeable, reversed(progress.outcomes)), None)
        if "remove_outcome" in may
        else None,
    }
    return render(request, "disclosures/request.html", context, status=form.status_for(request))


def _is_standby() -> bool:
    """There no look can be logged, and no form be saved."""
    return bool(getattr(connection, "is_read_only", False))


def _with_paper(request: SignedInRequest, progress: Progress, steps: list[Step]) -> list[Step]:
    """With the approval that waits for the user, or what a link has led to, as the next step."""
    drafts = {str(one.pk): one for one in progress.letters if one.status == LetterStatus.DRAFT}
    asked, draft = drafts.get(request.GET.get("letter", "")), draft_of(progress.case)
    change = progress.button("変更" if draft else "作成", "decide_request")
    is_asked = CHANGE in request.GET and (draft or KIND in request.GET)
    waiting = Dispatch.objects.to_approve().filter(kind=Letter.PAPER_KIND, row__in=[asked.pk] if asked else [*drafts])
    if one := rules.permitted(waiting.exclude(requested_by=request.user), request.user, "approve_dispatch").first():
        letter, button = drafts[str(one.row)], Button("決裁", reverse("approve_dispatch", args=[one.pk]))
    elif is_asked and change and request.GET.get("step", change.url) == change.url:
        letter, button = None, change
    elif asked and asked != letter_of(draft) and (issue := progress.button("発出", "issue_letter", asked.pk)):
        letter, button = asked, issue
    elif draft and draft.kind == OutcomeKind.DISMISSED:
        return sorted(steps, key=lambda one: one.is_open and one.code not in (StepCode.DECIDE, StepCode.APPROVAL))
    else:
        return steps
    others = [one for one in steps if not (one.button and one.button.url == button.url)]
    if letter in (None, letter_of(draft)):
        others = [one for one in others if one.code != StepCode.APPROVAL]
    first = Step(f"{letter.get_kind_display() if letter else '決定案'}の{button.label}", button=button)
    return [*(one for one in others if not one.is_open), first, *(one for one in others if one.is_open)]


def _beside(request: SignedInRequest, progress: Progress, embedded: Embedded, step: Step | None) -> dict[str, object]:
    """The letter of the step; else one that is under way, or the decision's until the closing. A logged look."""
    if "view_letter" not in progress.may or _is_standby():
        return {}
    if embedded.is_letter_step:
        return {"has_paper": True, "letter": embedded.letter, "paper": embedded.paper, "why": embedded.why}
    if (letter := embedded.letter or offered_letter(progress.case, progress.letters)) is None:
        return {}
    if embedded.letter is None:  # the pages of approval and issue log their own
        title = step.name if step else "処理の経過"
        note_visit(progress.case, purpose=f"{letter.get_kind_display()}の表示（{title}）", actor=request.user)
        vars(letter)["opened_words"] = words_of(letter)
    paper = LETTERS.page(letter, {}) if letter.status == LetterStatus.DRAFT else sheet_html(SHEET, letter)
    return {"has_paper": True, "letter": letter, "paper": paper}
