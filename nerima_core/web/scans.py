"""写しのページ: attaching a scan and taking one off, the same for every register."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse

from nerima_core.files.forms import AttachScanForm, RemoveScanForm
from nerima_core.files.scanning import Scans
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView


class ScanFormView(ServiceFormView):
    """A register gives its `scans`, its `list_page`, and the route and the version's field that name an entry."""

    template_name = "web/scan_form.html"
    scans: Scans
    entry_page: tuple[str, str]

    def get_back_url(self) -> str:
        """The page of the entry."""
        route, key = self.entry_page
        return reverse(route, args=[getattr(self.subject, key)])


class AttachScanView(ScanFormView):
    """To the version of the URL."""

    form_class = AttachScanForm
    heading = "写しの添付"
    submit_label = "添付"
    explanation = "紙の届出や以前の登録票をスキャンしたファイルを、この登録に添付します。"
    success_message = "写しを添付しました。"

    def get_object(self) -> Any:
        """The version."""
        return self.find(self.scans.versions().select_related("department__parent"))

    def form_options(self) -> dict[str, Any]:
        """Which files are taken."""
        return {"purpose": self.scans.purpose}

    def perform(self, form: Any) -> Any:
        """With the file as the form has examined it."""
        sent = form.cleaned_data["file"]
        return self.call_service(name=sent.name, content=sent.content, title=form.cleaned_data["title"])


class RemoveScanView(ScanFormView):
    """The scan of the URL."""

    form_class = RemoveScanForm
    heading = "写しの削除"
    submit_label = "削除"
    explanation = "「{object.title}」を、この登録から削除します。履歴には残ります。"
    success_message = "写しを削除しました。"
    is_destructive = True

    def get_object(self) -> Any:
        """404 unless it hangs on a version in sight."""
        scans = self.scans.in_sight(self.user).select_related("version__department__parent")
        scan = get_object_or_404(scans, pk=self.kwargs["pk"])
        rules.require(self.user, self.scans.remove, scan.version)
        return scan

    @property
    def subject(self) -> Any:
        """The version."""
        return self.object.version
