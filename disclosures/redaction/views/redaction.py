"""墨塗りの検査: a copy is examined before it is handed out, and made anew from pictures where it is not fit."""

from typing import Any
from uuid import UUID

from django.http import Http404, HttpResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from disclosures.redaction.check_forms import ConfirmPagesForm, FlattenForm, RedactionForm
from disclosures.redaction.services import upload_checks
from nerima_core.common.views import download, htmx_redirect, render_form
from nerima_core.files.errors import FileRefused
from nerima_core.files.private import LIFETIME_WORDS, PrivateFolder
from nerima_core.web.service_views import ServiceFormView

MOST_PAGES = 100  # what a clerk can confirm page by page; the command takes more


class CheckRedactionView(ServiceFormView):
    """墨塗りの検査: what a PDF still holds, with the places."""

    form_class = RedactionForm
    error_fields = {FileRefused: "file"}

    def perform(self, form: Any) -> Any:
        upload = form.cleaned_data["file"]
        return upload_checks.check_redaction(upload.name, upload.read(), most_pages=MOST_PAGES, actor=self.user)

    def succeed(self, result: Any) -> HttpResponse:
        if result.job:
            return htmx_redirect(self.request, "view_job", pk=result.job.pk)
        return _page(self.request, result, RedactionForm())

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        return _page(self.request, None, context["form"])


@never_cache
def view_redaction(request: Any, key: UUID) -> HttpResponse:
    """The result of a check; with a copy its pages, and the download once each is confirmed."""
    folder = PrivateFolder.of(request.user, key)
    check = upload_checks.read_check(folder)
    if not check.copy_pages:
        return _page(request, check, RedactionForm())
    form = ConfirmPagesForm(request.POST if request.method == "POST" else None, count=check.copy_pages)
    if form.is_valid():
        return download(upload_checks.download_copy(folder, actor=request.user), "交付用の写し.pdf", "application/pdf")
    context = {"check": check, "form": form, "lifetime": LIFETIME_WORDS}
    return render_form(request, "disclosures/confirm_copy.html", context, invalid=form.is_bound)


@require_POST
def flatten_copy(request: Any, key: UUID) -> HttpResponse:
    """交付用の写しの作成."""
    folder, form = PrivateFolder.of(request.user, key), FlattenForm(request.POST)
    if not form.is_valid():
        return _page(request, upload_checks.read_check(folder), RedactionForm(), form)
    tone = form.cleaned_data["colour"]
    job = upload_checks.flatten_copy(folder, colour=tone == "colour", mono=tone == "mono", actor=request.user)
    return htmx_redirect(request, "view_job", pk=job.pk)


@require_GET
@never_cache
def copy_page(request: Any, key: UUID, number: int) -> HttpResponse:
    """The picture of one page of the copy."""
    picture = PrivateFolder.of(request.user, key).read(f"page-{number}") if number <= MOST_PAGES else None
    if picture is None:
        raise Http404
    return HttpResponse(picture, content_type="image/jpeg")


def _page(
    request: Any, check: upload_checks.UploadCheck | None, form: RedactionForm, flatten_form: FlattenForm | None = None
) -> HttpResponse:
    flatten_form = flatten_form or FlattenForm()
    context = {"form": form, "check": check, "flatten_form": flatten_form, "lifetime": LIFETIME_WORDS}
    context["is_unjudged"] = bool(check and check.findings and all(one.is_unjudged for one in check.findings))
    is_invalid = bool(form.errors or flatten_form.errors)
    return render_form(request, "disclosures/check_redaction.html", context, invalid=is_invalid)
