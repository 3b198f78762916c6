"""The page that publishes all migrated files at once."""

from typing import Any

from django import forms
from django.db.models import Model
from django.utils.functional import cached_property

from nerima_core.common.formfields import WholeDateField
from nerima_core.web.forms import ECHO, StepForm
from nerima_core.web.service_views import ServiceFormView
from registry.file_register.services import bulk_publishing


class PublishMigratedFilesForm(StepForm):
    """The form for publishing all migrated files: the date, and whether to include files with an unknown count of
    persons.
    """

    on = WholeDateField(label="公表日", widget=forms.TextInput(attrs=ECHO), help_text="例：R5.4.1")
    with_undecided = forms.BooleanField(
        label="本人の数から掲載の要否を判断できないファイルも、個人情報ファイル簿に掲載する", required=False
    )
    seen = forms.CharField(label="対象のファイル", widget=forms.HiddenInput, max_length=64)


class PublishMigratedFilesView(ServiceFormView):
    form_class = PublishMigratedFilesForm
    service = bulk_publishing.publish_migrated_files
    template_name = "file_register/publish_migrated_files.html"
    heading = "移行したファイルの一括公表"
    submit_label = "一括公表"
    success_url = "personal_file_list"
    list_page = ("個人情報ファイル", "personal_file_list")

    @cached_property
    def candidates(self) -> list[bulk_publishing.Candidate]:
        return bulk_publishing.candidates(self.today)

    def get_initial(self) -> dict[str, Any]:
        return {"on": self.today, "seen": bulk_publishing.digest(self.candidates)}

    def get_shown_rows(self) -> list[Model]:
        return [one.version for one in self.candidates]

    def get_own_versions(self) -> dict[str, str]:
        return {"seen": bulk_publishing.digest(self.candidates)}

    def get_success_message(self, result: Any) -> str:
        return f"{len(result):,}件のファイルを公表しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {
            "decided": [one for one in self.candidates if one.register and not one.is_undecided],
            "undecided": [one for one in self.candidates if one.is_undecided],
            "kept_out": [one for one in self.candidates if not one.register],
        }
