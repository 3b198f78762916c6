"""業務登録票の印刷と帳票: the official sheet, and the forms on which a business collects."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common.limits import has_overlong_text
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.printing import sheets
from nerima_core.web.batches import print_as_job
from nerima_core.web.forms import OptimisticLockForm
from nerima_core.web.sheets import sheet_pdf
from registry.activities import collecting
from registry.activities.forms import NOTICE, CollectingForms
from registry.activities.models import ActivityVersion
from registry.activities.sheets import BATCH, CODE
from registry.activities.views import VersionFormView


def print_activity(request: HttpRequest, pk: int) -> HttpResponse:
    """業務登録票の印刷: the official sheet as PDF; characters without a shape are asked about first."""
    sheet = sheets.get(CODE)
    rules.find(ActivityVersion.objects.all(), request.user, "print_activity", pk=pk)
    version = sheet.queryset().get(pk=pk)
    if has_overlong_text(version):
        return print_as_job(request, BATCH, [pk], back=version.get_absolute_url())
    return sheet_pdf(request, CODE, version, f"{CODE}-{version.pk}")


class EditCollectingFormsView(VersionFormView):
    """帳票の編集: all lines of a draft on one page."""

    template_name = "registry/edit_collecting_forms.html"
    form_class = OptimisticLockForm
    service = collecting.edit_collecting_forms
    success_message = "帳票を保存しました。"

    @cached_property
    def lines(self) -> Any:
        return CollectingForms(self.get_form_kwargs().get("data"), initial=_standing(self.object))

    def get_back_url(self) -> str:
        if "checking" in self.request.GET:  # opened from its cell
            query = {"sheet": f"activity-{self.object.pk}"}
            return reverse("submit_activity", args=[self.object.pk], query=query, fragment="cell-forms")
        return super().get_back_url()

    def form_valid(self, form: Any) -> HttpResponse:
        return super().form_valid(form) if self.lines.is_valid() else self.form_invalid(form)

    def perform(self, form: Any) -> Any:
        entries = [entry for line in self.lines.forms if (entry := line.entry())]
        return self.call_service(entries=entries, **form.cleaned_data)

    def compare(self, form: Any, conflict: StaleEdit) -> list[Difference]:
        """The lock stays stale: the page cannot show the other's lines, which a second try would overwrite."""
        form.add_error(None, str(conflict))
        return []

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"lines": self.lines}


def _standing(version: ActivityVersion) -> list[dict[str, Any]]:
    names = ("pk", "name", "edition", "items", *NOTICE)
    return [{name: getattr(form, name) for name in names} for form in version.forms_in_use]
