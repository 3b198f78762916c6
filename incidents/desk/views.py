"""The desk's page. The next step's own view runs inside it."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any
from urllib.parse import urlencode
from uuid import UUID, uuid4

from django.contrib import messages
from django.db import connection
from django.db.models import prefetch_related_objects
from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_GET, require_POST

from common.repeated_reads import remember, shares_reads
from dispatches.models import Approval, Dispatch
from dispatches.steps import UNDER_WAY
from incidents.cases.steps import Progress, paper_url
from incidents.cases.views.answering import find_incident
from incidents.cases.views.case import case_context
from incidents.cases.views.similar import similar_panel
from incidents.desk import bends
from incidents.desk.embedded_steps import CHANGE, Embedded, embed, paper_of
from incidents.models import Statement, StatementStatus
from incidents.statements.paper_kind import STATEMENTS, stored_statement
from incidents.statements.sheets import code_of
from organization import rules
from organization.http import SignedInRequest
from web import typed_texts
from web.inline_steps import InlineResult
from web.refusals import refusals_as_message
from web.routes import Route
from web.sheets import sheet_html
from web.steps import Button, Step, current

_MOVED_ON = "画面を開いた後に、事故の内容または手順が変わりました。保存していません。現在の手順を確認してください。"
_HELD = "決裁待ちの書類があります。先に進めると、決裁の取り直しになることがあります。"
_unkept = cache_control(private=True, no_store=True)  # a browser's copy of a 本人通知 would outlast the 廃棄


@require_GET
@_unkept
@shares_reads
def view_incident(request: SignedInRequest, pk: int) -> HttpResponse:
    """事故: its steps, or the tab that `?tab=` names. `?paper=` opens that paper, with its next step."""
    return _respond(request, pk)


@require_POST
@_unkept
def advance_incident(request: SignedInRequest, pk: int) -> HttpResponse:
    """The desk's form. `?step=` names the step that the page showed, whose view checks its own permission."""
    return _respond(request, pk)


def _respond(request: SignedInRequest, pk: int) -> HttpResponse:
    incident = find_incident(request, "view_incident", pk)
    context = case_context(request, incident)
    unasked = {"answer_duties"} if context.get("duties") and not context["duties"].answerable else set()
    context["bends"] = bends.offered(incident, context["may"] - unasked)
    progress, status = context.get("progress"), 200
    if progress:
        context |= _desk(request, progress)
        if context["result"].next_url:
            return HttpResponse(status=303, headers={"Location": context["result"].next_url})  # htmx follows in place
        status = context["result"].status_for(request)
    elif request.method == "POST":
        messages.error(request, _MOVED_ON)
        context["typed"], status = typed_texts.typed_in(request.POST), InlineResult(status=409).status_for(request)
    is_writing = progress and progress.statements and context["result"].html
    if context["tab"] == "steps" and not (is_writing or context.get("paper")):
        context |= similar_panel(request, incident)
    return render(request, "incidents/incident.html", context, status=status)


def _desk(request: SignedInRequest, progress: Progress) -> dict[str, Any]:
    incident = progress.incident
    papers = {str(row.pk): row for row in progress.statements if not vars(row)["is_destroyed"]}
    drafts = [row for row in papers.values() if row.status == StatementStatus.DRAFT]
    if request.method != "POST":  # a service reads its own
        prefetch_related_objects(drafts, "sections")
    for draft in drafts:
        remember(stored_statement, draft, draft.pk)
    asked = papers.get(request.GET.get("paper", ""))
    steps = _with_paper(request, progress, asked)
    now, embedded, typed = current(steps), Embedded(), []
    key = _key(now.button, progress) if now and now.button else ""
    is_stale = request.method == "POST" and request.GET.get("step") != key
    if now and now.button and not is_stale and _takes_step(request, progress, now.button, asked):
        token = _token(request)
        query = {"step": key, "token": token} | {
            name: request.GET[name] for name in ("paper", CHANGE) if name in request.GET
        }
        posts_to = f"{reverse('advance_incident', args=[incident.pk])}?{urlencode(query)}"
        with refusals_as_message(request):  # a paper that cannot be made must not hide the case
            embedded = embed(request, progress, now.button, posts_to, token)
    form, row = embedded.form, embedded.statement
    if request.method == "POST" and not (form.html or form.next_url):
        messages.error(request, _MOVED_ON)
        typed = typed_texts.typed_in(request.POST)
        form = InlineResult(status=409) if typed else InlineResult(next_url=incident.get_absolute_url())
    elif form.next_url:  # a draft that was asked for stays open for its writer; an approver goes on to the next
        is_open = asked and Statement.objects.filter(pk=asked.pk, status=StatementStatus.DRAFT).exists()
        url = paper_url(incident, asked) if asked and is_open and "draft_statement" in progress.may else ""
        return {"result": replace(form, next_url=url or incident.get_absolute_url())}
    if not form.html:
        row = asked or row or next((one for one in papers.values() if one.stage == Approval.REQUESTED), None)
    return {
        "result": form,
        "steps": [replace(one, body=form.html) if one is now else _at_the_desk(one, progress) for one in steps],
        "typed": typed,
        "is_closing": form.html and now and now.button and Route.of(now.button.url).name == "close_incident",
        "statement": row,
        "paper": row and (embedded.preview or _sheet(row)),
        "offers_change": row and row.pk and not embedded.preview and "draft_statement" in progress.may,
    }


def _takes_step(request: SignedInRequest, progress: Progress, button: Button, asked: Statement | None) -> bool:
    """Whether its form is shown in place: not on a standby, and not beside another paper that was asked for."""
    if getattr(connection, "is_read_only", False) or (asked and paper_of(button, progress) != asked):
        return False
    return rules.may(request.user, "accept_incident") or Route.of(button.url).name == "approve_dispatch"


def _key(button: Button, progress: Progress) -> str:
    """The fields of a paper's form follow from the facts, so another version of the case is another step."""
    return f"{button.url} {button.fields.get('kind', '')} {button.fields.get('law', '')} {progress.incident.lock}"


def _token(request: SignedInRequest) -> UUID:
    try:
        return UUID(request.GET.get("token", ""))
    except ValueError:
        return uuid4()


def _sheet(row: Statement) -> str:
    return STATEMENTS.page(row, {}) if row.status == StatementStatus.DRAFT else sheet_html(code_of(row), row)


def _at_the_desk(step: Step, progress: Progress) -> Step:
    """The button of a later step's draft opens it here."""
    row = step.button and paper_of(step.button, progress)
    if step.button and row and row.status == StatementStatus.DRAFT:
        return replace(step, button=replace(step.button, url=paper_url(progress.incident, row)))
    return step


def _with_paper(request: SignedInRequest, progress: Progress, asked: Statement | None) -> list[Step]:
    """With the approval that waits for the user, or the draft that a link has led to, as the next step."""
    steps, rows = progress.steps(), {row.pk: row for row in ([asked] if asked else progress.statements)}
    waiting = Dispatch.objects.to_approve().filter(kind=Statement.PAPER_KIND, row__in=rows)
    if one := rules.permitted(waiting.exclude(requested_by=request.user), request.user, "approve_dispatch").first():
        row, button = rows[one.row], Button("決裁", reverse("approve_dispatch", args=[one.pk]))
    elif asked and asked.status == StatementStatus.DRAFT and "draft_statement" in progress.may:
        row, button = asked, Button("発出", reverse("issue_statement", args=[asked.incident_id, asked.pk]))
    else:
        return list(_held(steps, progress))
    own = next((one for one in steps if one.is_open and one.code == progress.code_of(row.kind, row.law)), None)
    chosen = replace(own or Step(row.get_kind_display()), button=button, optional=False)
    if row.stage not in UNDER_WAY and _is_waiting(progress):
        chosen = replace(chosen, note=chosen.note + _HELD)
    listed = [chosen if one is own else replace(one, optional=True) for one in steps]
    return listed if own else [chosen, *listed]


def _is_waiting(progress: Progress) -> bool:
    return any(row.stage == Approval.REQUESTED for row in progress.statements)


def _held(steps: list[Step], progress: Progress) -> Iterator[Step]:
    """While a paper waits for its approval, what would change its facts is not led to."""
    waits = _is_waiting(progress)
    for step in steps:
        name = Route.of(step.button.url).name if waits and step.button and step.is_open else ""
        is_held = name in ("draft_statement", "complete_statement", "decide_publication", "publish_incident")
        yield replace(step, optional=True, note=step.note + _HELD) if is_held else step
