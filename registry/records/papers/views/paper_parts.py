"""添付資料とチェックリストのページ."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.decorators.http import require_POST

from nerima_core.common.views import htmx_redirect
from nerima_core.files.errors import FileRefused
from nerima_core.files.gate.queries import flagged_files
from nerima_core.organization import rules
from nerima_core.printing import sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_pdf
from registry.records.filings.links import paper_editor_url
from registry.records.models import Attachment, Checklist, Paper, PaperAttachment
from registry.records.papers.forms.paper_parts import AttachmentForm, ChecklistForm, PoliciesForm
from registry.records.papers.services import paper_parts as services
from registry.records.papers.services.policies import attach_policies as attach
from registry.records.papers.services.policies import offered_policies
from registry.records.papers.sheets import CHECKLIST, checklist_values, layout_of
from registry.records.proposals.views.base import DraftFormView

_ATTACHMENTS = Attachment.objects.select_related("proposal__department__parent", "file")
_CHECKLISTS = (
    Checklist.objects.filter(paper__is_removed=False)
    .select_related("paper__proposal__department__parent")
    .prefetch_related("answers")
)


def view_attachment(request: HttpRequest, pk: int) -> HttpResponse:
    """添付資料: its content, and the papers that it serves."""
    attachment = rules.find(_ATTACHMENTS, request.user, "view_attachment", pk=pk)
    context = {
        "attachment": attachment,
        "flagged_files": flagged_files([attachment.file]),
        "proposal": attachment.proposal,
        "papers": (papers := list(attachment.papers.in_use().select_related("paper__proposal__department"))),
        "may_own": {row.pk for row in papers if services.may_own(request.user, row, papers)},
    }
    return render(request, "records/attachment.html", context)


class EditAttachmentView(DraftFormView):
    form_class = AttachmentForm
    form_takes = {"attachment": "object"}
    service = services.edit_attachment
    template_name = "records/edit_attachment.html"
    success_message = "添付資料を保存しました。"
    queryset = _ATTACHMENTS
    context_object_name = "attachment"
    part_label = "添付資料"
    error_fields = {FileRefused: "upload"}

    @cached_property
    def editor_url(self) -> str:
        return paper_editor_url(self.object.proposal, self.request.GET.get("paper", ""))

    def get_back_url(self) -> str:
        return self.editor_url or super().get_back_url()

    def get_next_url(self, result: Attachment) -> str:
        return self.editor_url or super().get_next_url(result)

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"served": self.object.papers.in_use().filter(is_omitted=False).select_related("paper")}


@require_POST
def own_attachment(request: HttpRequest, pk: int) -> HttpResponse:
    """この資料専用にする: what a paper shares with others becomes its own, to be changed or replaced."""
    row = get_object_or_404(PaperAttachment.objects.in_use().select_related("paper__proposal", "attachment"), pk=pk)
    rules.find(Paper.objects.in_use(), request.user, "own_attachment", pk=row.paper_id)
    own = services.own_attachment(row, actor=request.user)
    messages.success(request, "この資料専用の添付にしました。他の資料の添付は変わりません。")
    return htmx_redirect(request, "edit_attachment", pk=own.pk)


class AttachPoliciesView(ServiceFormView):
    form_class = PoliciesForm
    form_takes = {"paper": "object", "policies": "policies"}
    service = attach
    submit_label = "添付"
    template_name = "records/attach_policies.html"
    success_message = "添付資料に追加しました。"
    queryset = Paper.objects.in_use().select_related("proposal__department__parent")
    context_object_name = "paper"

    @cached_property
    def policies(self) -> Any:
        return offered_policies(self.object.proposal, self.user)

    def get_back_url(self) -> str:
        return reverse("edit_paper", args=[self.object.pk])

    def perform(self, form: Any) -> Any:
        self.named = [*form.cleaned_data["names"], form.cleaned_data["other_name"]]
        return self.call_service(layout=layout_of(self.object), **form.cleaned_data)

    def get_next_url(self, result: Paper) -> str:
        """Return the page on which a document that is still empty gets its file, or else the paper's editor."""
        added = _ATTACHMENTS.filter(proposal=result.proposal_id, name__in=self.named).order_by("pk")
        empty = next((attachment for attachment in added if not attachment.has_content), None)
        if empty is None:
            return self.get_back_url()
        return reverse("edit_attachment", args=[empty.pk], query={"paper": result.pk})

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"policies": self.policies, "proposal": self.object.proposal}


def view_checklist(request: HttpRequest, pk: int) -> HttpResponse:
    """別紙チェックリスト."""
    checklist = rules.find(_CHECKLISTS, request.user, "view_checklist", pk=pk)
    layout = _layout(checklist)
    context = {
        "checklist": checklist,
        "layout": layout,
        "proposal": checklist.paper.proposal,
        "fragment": sheets.render_fragment(sheets.get(CHECKLIST), checklist_values(checklist), layout),
        "may_edit": rules.may_on(request.user, "edit_checklist", checklist),
    }
    return render(request, "records/checklist.html", context)


class EditChecklistView(DraftFormView):
    form_class = ChecklistForm
    form_takes = {"checklist": "object", "layout": "layout"}
    service = services.edit_checklist
    template_name = "records/edit_checklist.html"
    success_message = "チェックリストを保存しました。"
    queryset = _CHECKLISTS
    context_object_name = "checklist"
    part_label = "チェックリスト"

    @cached_property
    def layout(self) -> Any:
        return _layout(self.object)

    def get_proposal(self) -> Any:
        return self.object.paper.proposal

    def perform(self, form: Any) -> Any:
        return self.call_service(layout=self.layout, answers=form.answers(), lock=form.cleaned_data["lock"])

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"layout": self.layout}


def print_checklist(request: HttpRequest, pk: int) -> HttpResponse:
    """別紙チェックリストの印刷."""
    checklist = rules.find(_CHECKLISTS, request.user, "print_checklist", pk=pk)
    return sheet_pdf(request, CHECKLIST, checklist, f"checklist-{checklist.pk}")


def _layout(checklist: Checklist) -> SheetLayout:
    return sheets.layout_for(sheets.get(CHECKLIST), checklist, today=timezone.localdate())
