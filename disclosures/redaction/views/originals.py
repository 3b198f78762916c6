"""Views that list, attach, remove and serve a document's originals, for the office and the document's department."""

from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_GET

from disclosures.cases.forms.parts import RemovalForm
from disclosures.redaction import storage
from disclosures.redaction.copy_status import READ, RedactionState
from disclosures.redaction.forms import OriginalForm
from disclosures.redaction.marks import pages_of
from disclosures.redaction.services import originals as services
from disclosures.redaction.services.access import note_opening
from disclosures.redaction.views.base import DocumentFormView, find_document, page_context
from disclosures.requesters.views.guarding import confidential
from nerima_core.common.text import parse_pk
from nerima_core.common.views import download
from nerima_core.files import issued_pdfs
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction_engine.geometry import TURNS
from nerima_core.organization import rules

_ACTIONS = ["attach_original", "remove_original", "edit_redaction", "view_copy", "download_approved_copy"]


@confidential
@require_GET
def view_document(request: Any, pk: int) -> HttpResponse:
    """Show a document's original files and the form for attaching another."""
    document = find_document(request, "view_document", pk)
    draft = RedactionState(document)
    originals = document.case.originals.standing().filter(document=document)
    context = {
        "draft": draft,
        "may": rules.allowed(request.user, _ACTIONS, document),
        "originals": [(row, row.opened("name")) for row in originals],
        "reading": draft.job(READ),
        "form": OriginalForm(),
    }
    return render(request, "disclosures/redaction/document.html", page_context(request, document) | context)


class AttachOriginalView(DocumentFormView):
    form_class = OriginalForm
    service = services.attach_original
    heading = "原本の添付"
    submit_label = "添付"
    success_message = "原本を添付しました（{result.page_count}ページ）。"
    error_fields = {FileRefused: "file"}


class RemoveOriginalView(DocumentFormView):
    form_class = RemovalForm
    heading = "原本の取消し"
    submit_label = "取消しを確定"
    is_destructive = True

    def get_explanation(self) -> str:
        row = get_object_or_404(self.object.originals.standing(), pk=self.kwargs["row"])
        return f"「{row.opened('name')}」（{row.page_count}ページ）を取り消します。"

    def perform(self, form: Any) -> Any:
        return services.remove_original(self.object, original=self.kwargs["row"], actor=self.user, **form.arguments())


@confidential
@require_GET
def download_original(request: Any, pk: int, row: int) -> HttpResponse:
    """Download an original exactly as uploaded. It is never shown inline, because it was not checked for scripts."""
    document = find_document(request, "download_original", pk)
    original = get_object_or_404(document.originals.standing(), pk=row)
    content = issued_pdfs.decrypted_content(original.file)
    note_opening(document, "原本のダウンロード", actor=request.user, action="download_original")
    return download(content, original.opened("name"), "application/octet-stream")


@confidential
@require_GET
def original_picture(request: Any, pk: int, row: int) -> HttpResponse:
    """Serve one page of an original as a PNG. `?turn=` gives the rotation for which the screen drew its marks."""
    document = find_document(request, "original_picture", pk)
    page = get_object_or_404(pages_of(document).select_related("original__file"), pk=row)
    note_opening(document, "原本の閲覧", actor=request.user, action="original_picture", is_daily=True)
    turn = parse_pk(request.GET.get("turn", ""))
    png = storage.picture(page.original.file, page.number, document.case.key, turn if turn in TURNS else page.turn)
    return HttpResponse(png, content_type="image/png")
