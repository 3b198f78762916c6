"""Views for checking a redacted copy against its original (写しの確認), approving it and downloading it."""

from typing import Any

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.views.decorators.http import require_GET

from disclosures.models import Document
from disclosures.redaction import storage
from disclosures.redaction.copy_status import BURN, RedactionState
from disclosures.redaction.editor_context import findings_shown, pages_to_check, rejected_marks_of
from disclosures.redaction.forms import ApproveCopyForm, ConfirmFindingsForm, MarkFindingsForm, ReturnCopyForm
from disclosures.redaction.ocr_warnings import warning_for_checker
from disclosures.redaction.page_references import page_list
from disclosures.redaction.services import copies as services
from disclosures.redaction.services.access import note_opening
from disclosures.redaction.services.findings import confirm_findings
from disclosures.redaction.services.marks import mark_findings
from disclosures.redaction.views.base import DocumentFormView, find_document, page_context
from disclosures.requesters.views.guarding import confidential
from nerima_core.common.text import parse_pk
from nerima_core.common.views import download, render_form
from nerima_core.organization import rules

_ACTIONS = [
    "edit_redaction",
    "confirm_findings",
    "mark_findings",
    "approve_copy",
    "return_copy",
    "download_approved_copy",
]


@confidential
@require_GET
def view_copy(request: Any, pk: int) -> HttpResponse:
    """Show the page for checking the document's current copy, or the reason why there is no copy."""
    return _page(request, find_document(request, "view_copy", pk))


def _page(request: Any, document: Document, refused: Any = None) -> HttpResponse:
    draft = RedactionState(document)
    may = rules.allowed(request.user, _ACTIONS, document)
    context = page_context(request, document) | {"draft": draft, "may": may, "job": draft.job(BURN), "form": refused}
    if copy := draft.pending:
        note_opening(document, "原本の閲覧", actor=request.user, action="view_copy", is_daily=True)
        is_same = refused is not None and refused.data.get("digest") == copy.digest
        context |= {
            "copy": copy,
            "proofs": pages_to_check(draft),
            "unreadable": warning_for_checker(draft, request.user),
            "dismissed": rejected_marks_of(draft),
            "covers": "mark_findings" in may and any(one.can_be_covered for one in draft.findings),
            "findings": findings_shown(draft, copy),
            "reasons": sum(bool(one.reason) for one in draft.findings),
            "confirmation": refused if isinstance(refused, ConfirmFindingsForm) else ConfirmFindingsForm(),
            "codes": refused.data.getlist("codes") if is_same else [],
            "adds_page": "edit_redaction" in may
            and any(one.fits_added_page and not one.reason for one in draft.findings),
            "parts": [
                (one, page_list(leaf.number or 0 for leaf in draft.marked[one.key])) for one in draft.basis.parts
            ],
            "excluded": [leaf for leaf in draft.leaves if not leaf.number],
            "approves": "approve_copy" in may and draft.may_approve(request.user),
            "ticked": refused.data.getlist("pages") if is_same else [],
            "why_not": draft.why_not_deliverable(),
            "differs_from_letter": bool(draft.notified_pages) and draft.notified_pages != draft.named_pages,
        }
    return render_form(request, "disclosures/redaction/copy.html", context, invalid=refused is not None)


class CopyFormView(DocumentFormView):
    def get_back_url(self) -> str:
        return reverse("view_copy", args=[self.object.pk])


class OnCopyPageView(CopyFormView):
    """Base view for a POST-only form on the copy check page. Errors are shown by rendering that page again."""

    http_method_names = ["post"]

    def form_invalid(self, form: Any) -> HttpResponse:
        rules.require(self.user, "view_copy", self.object)
        return _page(self.request, self.object, form)


class ConfirmFindingsView(OnCopyPageView):
    form_class = ConfirmFindingsForm
    service = confirm_findings

    def get_success_message(self, result: None) -> str:
        added = "別紙を追加しました。別紙のページを確認してから、改めて写しを作成してください。"
        return added if self.request.POST.get("adds_page") else "指摘を確認済にしました。"

    def get_next_url(self, result: None) -> str:
        return RedactionState(self.object).url


class MarkFindingsView(OnCopyPageView):
    form_class = MarkFindingsForm
    service = mark_findings
    success_message = "{result}か所を墨塗りし、改めて写しを作成しています。"

    def get_next_url(self, result: int) -> str:
        return self.get_back_url()


class ApproveCopyView(OnCopyPageView):
    form_class = ApproveCopyForm
    success_message = "写しの確認を完了しました。"

    def form_options(self) -> dict[str, Any]:
        return {"count": len(RedactionState(self.object).included)}

    def perform(self, form: Any) -> Any:
        given = form.cleaned_data
        return services.approve_copy(self.object, digest=given["digest"], reasons=given["reasons"], actor=self.user)


class ReturnCopyView(CopyFormView):
    form_class = ReturnCopyForm
    service = services.return_copy
    heading = "写しの差戻し"
    submit_label = "差戻し"
    success_message = "写しを差し戻しました。"

    def get_initial(self) -> dict[str, Any]:
        copy = RedactionState(self.object).pending
        return {"digest": copy and copy.digest}


@confidential
@require_GET
def copy_picture(request: Any, pk: int, number: int) -> HttpResponse:
    """Serve one page of the current copy as a PNG, rendered from the actual PDF that is to be approved.

    If `?version=` is not the current version, respond with 404 rather than show a later copy.
    """
    document = find_document(request, "copy_picture", pk)
    copy = RedactionState(document).pending
    if copy is None or not 1 <= number <= copy.sheets or request.GET.get("version") not in (None, str(copy.version)):
        raise Http404
    note_opening(document, "原本の閲覧", actor=request.user, action="copy_picture", is_daily=True)
    return HttpResponse(storage.picture(copy.file, number, document.case.key), content_type="image/png")


@confidential
@require_GET
def download_approved_copy(request: Any, pk: int) -> HttpResponse:
    """Download the approved copy's PDF or, with `?handed=`, a version that was handed over.

    Never an unapproved copy.
    """
    document = find_document(request, "download_approved_copy", pk)
    if "handed" in request.GET:
        content = services.download_handed_copy(document, version=parse_pk(request.GET["handed"]), actor=request.user)
        return download(content, f"{document}の交付済みの写し（控え）.pdf", "application/pdf")
    content = services.download_approved_copy(document, actor=request.user)
    return download(content, f"{document}の写し.pdf", "application/pdf")
