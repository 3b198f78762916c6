"""会議要録の取込みのページ: the file, what was understood of it and what not, and the confirmation."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse

from councils.forms.minutes import ConfirmImportForm, MinutesFileForm
from councils.importing import plan_of
from councils.keeping import MINUTES
from councils.services import importing as services
from files.models import StoredFile
from files.services import content_of
from history.errors import DomainError
from organization import rules
from web.editing import ServiceFormView


class ImportMinutesView(ServiceFormView):
    template_name = "councils/import_minutes.html"
    form_class = MinutesFileForm
    heading = "会議要録の取込み"
    list_page = ("審議会の会議", "meeting_list")
    success_message = ""
    error_fields = {DomainError: "file"}

    def perform(self, form: Any) -> Any:
        upload = form.cleaned_data["file"]
        return services.keep_file(upload.name, upload.read(), actor=self.user)

    def get_next_url(self, result: Any) -> Any:
        return reverse("confirm_minutes_import", args=[result.pk])


class ConfirmMinutesImportView(ServiceFormView):
    """取込みの確認: what was understood, what not, what is new; then all of it or nothing."""

    template_name = "councils/confirm_minutes_import.html"
    form_class = ConfirmImportForm
    service = services.import_minutes
    success_message = "会議要録を「案」として取り込みました。"
    context_object_name = "stored"
    opens_result = True

    def get_object(self) -> Any:
        rules.require_action(self.user, "import_minutes")
        return get_object_or_404(StoredFile.objects.filter(purpose=MINUTES), pk=self.kwargs["pk"])

    def page_context(self, form: Any) -> dict[str, Any]:
        plan = plan_of(content_of(self.object))
        return {"plan": plan, "refusals": services.refusals_of(plan, actor=self.user, add_members=True)}
