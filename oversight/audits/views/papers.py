"""監査の資料のページ: drafted, read as it prints, edited, issued."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches import kinds
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.organization import rules
from nerima_core.web.error_handling import redirect_if_facts_changed
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from oversight.audits.forms.papers import DraftPaperForm, EditPaperForm, IssuePaperForm
from oversight.audits.models import AuditPaper
from oversight.audits.services import papers as services
from oversight.audits.sheets import CODE
from oversight.audits.views.base import LIST_PAGE

_PAPERS = AuditPaper.objects.select_related("file")
_ACTIONS = ["edit_audit_paper", "issue_audit_paper", "drop_audit_paper"]


class DraftAuditPaperView(ServiceFormView):
    form_class = DraftPaperForm
    service = services.draft_audit_paper
    creates = True
    heading = "監査の資料の作成"
    submit_label = "下書き作成"
    list_page = LIST_PAGE

    def get_initial(self) -> dict[str, Any]:
        return {"fiscal_year": self.request.GET.get("year")}


@require_GET
def view_auditpaper(request: HttpRequest, pk: int) -> HttpResponse:
    """監査の資料: the sheet as it prints, and what is left to be filled in."""
    paper = rules.find(_PAPERS, request.user, "view_auditpaper", pk=pk)
    context = {
        "paper": paper,
        "fragment": sheet_html(CODE, paper),
        "may": rules.allowed(request.user, _ACTIONS, paper),
        "unfilled": services.unfilled(paper) if paper.status == PaperStatus.DRAFT else [],
    }
    return render(request, "audits/paper.html", context)


@require_GET
def print_audit_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """監査の資料の印刷: of an issued one the PDF that went out."""
    paper = rules.find(_PAPERS, request.user, "print_audit_paper", pk=pk)
    if paper.file_id:
        return htmx_redirect(request, "download_file", pk=paper.file_id)
    refusal = redirect_if_facts_changed(
        request, ApprovalState.of(kinds.get(paper.PAPER_KIND), paper).changes, paper.get_absolute_url()
    )
    return refusal or sheet_pdf(request, CODE, paper, f"audit-paper-{pk}")


class PaperFormView(ServiceFormView):
    queryset = _PAPERS
    list_page = LIST_PAGE


class EditAuditPaperView(PaperFormView):
    form_class = EditPaperForm
    service = services.edit_audit_paper
    heading = "監査の資料の編集"


class IssueAuditPaperView(IssueMixin, PaperFormView):
    paper_kind = AuditPaper.PAPER_KIND
    template_name = "audits/issue_paper.html"
    form_class = IssuePaperForm
    service = services.issue_audit_paper
    heading = "監査の資料の発出"
    submit_label = "発出"
    success_message = "監査の資料を発出しました。"

    def page_context(self, form: IssuePaperForm) -> dict[str, str]:
        return {"fragment": self.standing.kind.page(self.object, {})}


class DropAuditPaperView(PaperFormView):
    form_class = ReasonForm
    service = services.drop_audit_paper
    heading = "監査の資料の取りやめ"
    submit_label = "取りやめ"
