"""事故の書類のページ: drafted, read, edited, issued, compared; and their panel on the page of the case."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.decorators.http import require_GET, require_POST

from common.views import go_to
from history.errors import DomainError
from incidents import issuing
from incidents.comparing import compare, told_figures
from incidents.forms.statements import DraftStatementForm, IssueForm, StatementForm
from incidents.models import Incident, Statement, StatementStatus
from incidents.services import statements as services
from incidents.services.statement_checks import behind_the_facts
from incidents.sheets.statements import code_of, values
from incidents.views.answering import answer_service, find_incident
from organization import rules
from printing import output, sheets
from printing.answering import answer_pdf
from web.forms import ReasonForm

_ACTIONS = ["edit_statement", "redraft_section", "issue_statement", "drop_statement"]


def statements_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """書類: each with its state and what it lacks, and whether the figures stand in all that went out."""
    rows = list(incident.statements.select_related("file").prefetch_related("sections").order_by("paper_day", "pk"))
    issued = [row for row in rows if row.status == StatementStatus.ISSUED]
    drafts = {row.pk for row in rows if row.status == StatementStatus.DRAFT}
    return {
        "statements": [(row, issuing.gaps(row.kind, row.sections.all()) if row.pk in drafts else []) for row in rows],
        "may_compare": len(issued) > 1,
        "may_draft": rules.may_on(request.user, "draft_statement", incident),
        "told_figures": told_figures(incident.counts, issued) if issued else [],
    }


def draft_statement(request: HttpRequest, pk: int) -> HttpResponse:
    """書類の作成."""
    incident = find_incident(request, "draft_statement", pk)
    asked = {name: request.GET.get(name, "") for name in ("kind", "law")}
    form = DraftStatementForm(request.POST or None, incident=incident, initial=asked)
    service = partial(services.draft_statement, incident)
    return answer_service(request, form, "書類の作成", "事実から作る", service, incident)


@require_GET
def view_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類: the sheet as it prints, what it lacks, and which sections no longer agree with the facts."""
    statement = _find(request, "view_statement", pk, number)
    sheet = sheets.get(code_of(statement))
    layout = sheets.layout_for(sheet, statement, today=timezone.localdate())
    is_draft = statement.status == StatementStatus.DRAFT
    context = {
        "incident": statement.incident,
        "statement": statement,
        "fragment": sheets.render_fragment(sheet, values(statement), layout),
        "may": rules.allowed(request.user, _ACTIONS, statement.incident) if is_draft else set(),
        "gaps": issuing.gaps(statement.kind, statement.sections.all()) if is_draft else [],
        "unfilled": issuing.unfilled(statement.sections.all()) if is_draft else [],
        "behind": behind_the_facts(statement),
    }
    return render(request, "incidents/statement.html", context)


@require_GET
def print_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類の印刷: of an issued one the PDF that went out."""
    statement = _find(request, "print_statement", pk, number)
    if statement.file_id:
        return go_to(request, "download_file", pk=statement.file_id)
    return answer_pdf(
        request,
        partial(output.print_one, sheets.get(code_of(statement)), statement, timezone.localdate()),
        name=f"statement-{number}",
        record=statement,
        back=statement.get_absolute_url(),
    )


def edit_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類の編集."""
    statement = _find(request, "edit_statement", pk, number)
    form = StatementForm(
        request.POST or None, sections=statement.sections.filter(is_removed=False), initial=StatementForm.of(statement)
    )
    return _answer(request, form, "書類の編集", "保存", statement, services.edit_statement)


@require_POST
def redraft_section(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """節を事実から作りなおす."""
    statement = _find(request, "redraft_section", pk, number)
    try:
        services.redraft_section(statement, key=request.POST.get("key", ""), actor=request.user)
    except DomainError as refusal:
        messages.error(request, str(refusal))
    else:
        messages.success(request, "節を事実から作りなおしました。前の文は履歴に残ります。")
    return go_to(request, statement.get_absolute_url())


def issue_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類の発出."""
    statement = _find(request, "issue_statement", pk, number)
    behind = behind_the_facts(statement)
    form = IssueForm(request.POST or None, behind=behind, initial=IssueForm.of(statement))
    service = partial(services.issue_statement, on=timezone.localdate())
    return _answer(request, form, "書類の発出", "発出する", statement, service)


def drop_statement(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """書類の取りやめ."""
    statement = _find(request, "drop_statement", pk, number)
    form = ReasonForm(request.POST or None)
    return _answer(request, form, "書類の取りやめ", "取りやめる", statement, services.drop_statement)


@require_GET
def compare_statements(request: HttpRequest, pk: int) -> HttpResponse:
    """書類の比較: two that went out, `?one=` and `?other=`; else the first and the last."""
    incident = find_incident(request, "compare_statements", pk)
    rows = incident.statements.filter(status=StatementStatus.ISSUED).prefetch_related("sections")
    issued = list(rows.order_by("issued_on", "pk"))
    asked = {str(row.pk): row for row in issued}
    one = asked.get(request.GET.get("one", ""), issued[0] if issued else None)
    other = asked.get(request.GET.get("other", ""), issued[-1] if issued else None)
    context = {
        "incident": incident,
        "issued": issued,
        "one": one,
        "other": other,
        "sections": compare(one, other) if one and other else [],
    }
    return render(request, "incidents/compare_statements.html", context)


def _answer(
    request: HttpRequest, form: Any, heading: str, button: str, statement: Statement, service: Any
) -> HttpResponse:
    """One form, one service, and back to the statement."""
    return answer_service(request, form, heading, button, partial(service, statement), statement)


def _find(request: HttpRequest, action: str, pk: int, number: int) -> Statement:
    incident = find_incident(request, action, pk)
    rows = Statement.objects.filter(incident=incident).select_related("file").prefetch_related("sections")
    statement = get_object_or_404(rows, pk=number)
    statement.incident = incident
    return statement
