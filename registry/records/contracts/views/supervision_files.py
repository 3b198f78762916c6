"""Views that add and remove a supervision entry's attachments."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.files.forms import AttachScanForm
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView
from registry.records.contracts.services import supervision_files as services
from registry.records.contracts.services.supervision import newest_version
from registry.records.models import SupervisionEntry
from registry.records.sheets.kinds import kind_of


class _EntryView(ServiceFormView):
    @cached_property
    def entry(self) -> Any:
        return self.find(SupervisionEntry.objects.select_related("linkage", "outsourcing"))

    @cached_property
    def subject(self) -> Any:
        return newest_version(self.entry)

    def get_back_url(self) -> str:
        return reverse("supervision", args=[kind_of(self.subject), self.subject.pk])


class AttachSupervisionFileView(_EntryView):
    form_class = AttachScanForm
    service = services.attach_supervision_file
    heading = "監督の記録への添付"
    explanation = "写真、委託先の報告書などを「{object}」の記録に添付します。"
    submit_label = "添付"

    def get_object(self) -> Any:
        return self.entry

    def get_form(self, form_class: Any = None) -> Any:
        form = AttachScanForm(**self.get_form_kwargs(), purpose=services.PURPOSE)
        form.fields["title"].help_text = "空欄の場合はファイルの名称になります。"
        return form

    def perform(self, form: Any) -> Any:
        return self.call_service(upload=form.cleaned_data["file"], title=form.cleaned_data["title"])


class RemoveSupervisionFileView(_EntryView):
    form_class = ReasonForm
    service = services.remove_supervision_file
    heading = "添付の削除"
    explanation = "「{object.title}」を、この記録から削除します。履歴には残ります。"
    submit_label = "削除"
    is_destructive = True

    def get_object(self) -> Any:
        return get_object_or_404(self.entry.files, pk=self.kwargs["row"])
