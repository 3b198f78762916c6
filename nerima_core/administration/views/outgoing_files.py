"""Pages for reviewing hidden content in uploads before they leave the office (see `files.gate`)."""

from django.forms import BaseForm
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.http import require_GET

from nerima_core.common.views import local_url, return_url
from nerima_core.files import purposes
from nerima_core.files.gate import exposures, services
from nerima_core.files.gate.forms import ClearanceForm, ConclusionForm
from nerima_core.files.gate.originals import needs_original
from nerima_core.files.gate.queries import FlaggedFile, flagged_files, needs_inspection
from nerima_core.files.models import ExposureReview, FileInspection, StoredFile
from nerima_core.files.services import may_read
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from nerima_core.web.service_views import ServiceFormView

Context = dict[str, object]
_TEMPLATE = "administration/file_findings.html"


@require_GET
def file_findings(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show the hidden content found in a stored file to any user who may read the file."""
    stored = _find(request.user, pk)
    inspection = services.inspect_file(stored) if _is_examined(stored) else None
    form = ClearanceForm()
    if inspection:
        form.offer(inspection)
    context = _context(request.user, stored, inspection) | {"form": form, "back": return_url(request)}
    return render(request, _TEMPLATE, context)


class ClearFileView(ServiceFormView):
    http_method_names = ["post"]
    template_name = _TEMPLATE
    form_class = ClearanceForm
    service = services.clear_file
    success_message = "ファイルの取扱いを登録しました。"
    object: FileInspection
    stored: StoredFile

    def get_object(self) -> FileInspection:
        self.stored = _find(self.user, self.kwargs["pk"])
        if not _is_examined(self.stored):
            raise DomainError("このファイルは、検査の対象ではありません。")
        return services.inspect_file(self.stored)

    def get_form(self, form_class: type[BaseForm] | None = None) -> ClearanceForm:
        form: ClearanceForm = super().get_form(form_class)
        form.offer(self.object)
        return form

    def get_back_url(self) -> str:
        return local_url(self.request.POST.get("next", "")) or reverse("file_findings", args=[self.stored.pk])

    def page_context(self, form: ClearanceForm) -> Context:
        return _context(self.user, self.stored, self.object) | {"back": local_url(self.request.POST.get("next", ""))}


class ReviewExposuresView(ServiceFormView):
    template_name = "administration/exposures.html"
    form_class = ConclusionForm
    service = exposures.conclude_review
    heading = "配布・公表済みファイルの点検"
    submit_label = "確認の結果を登録"
    success_message = "確認の結果を登録しました。"
    success_url = "home"

    def get_initial(self) -> Context:
        return dict(exposures.reviews().values("conclusion").first() or {})

    def page_context(self, form: ConclusionForm) -> Context:
        reviews = [(review, _lines(review)) for review in exposures.reviews()]
        return {
            "reviews": reviews,
            "has_run": ExposureReview.objects.exists(),
        }


def _lines(review: ExposureReview) -> list[Context]:
    """Return the review's list of files that were sent out with hidden content, each with its file's
    current `state`.
    """
    uploads = StoredFile.objects.in_bulk([line["file"] for line in review.exposures])
    by_content = {(file.stored.digest, file.stored.purpose): file.state for file in flagged_files(uploads.values())}
    states = {key: by_content.get((stored.digest, stored.purpose), "") for key, stored in uploads.items()}
    return [line | {"state": states.get(line["file"], "")} for line in review.exposures]


def _find(user: User, pk: int) -> StoredFile:
    stored = get_object_or_404(StoredFile, pk=pk)
    if not may_read(user, stored):
        raise Http404
    return stored


def _is_examined(stored: StoredFile) -> bool:
    """Return whether the file itself is checked for hidden content.

    A PDF bound from several uploads is not, because each upload is checked.
    """
    return needs_inspection(stored) and purposes.get(stored.purpose).bound_from(stored) is None


def _context(user: User, stored: StoredFile, inspection: FileInspection | None) -> Context:
    context: Context = {"stored": stored, "inspection": inspection}
    if inspection is None or not inspection.has_findings:
        return context
    if inspection.clearance:
        context["decided"] = inspection.history.filter(action="clear_file").order_by("history_id").last()
    return context | {
        "file": FlaggedFile(stored, inspection),
        "may_clear": rules.may(user, "clear_file"),
        "gets_original": inspection.is_passed or needs_original(user, stored),
    }
