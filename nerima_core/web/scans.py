"""Views, shared by all registers, that attach a scan (写し) to an entry's version or remove one."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse

from nerima_core.files.forms import AttachScanForm, RemoveScanForm
from nerima_core.files.scanning import Scans
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView


class ScanFormView(ServiceFormView):
    """The base view for attaching or removing a scan.

    A register sets `scans`, `list_page` and `entry_page`, which is the URL name of an entry's page and the version's
    field that supplies its argument.
    """

    template_name = "web/scan_form.html"
    scans: Scans
    entry_page: tuple[str, str]

    def get_back_url(self) -> str:
        """Return the URL of the register entry's page."""
        route, key = self.entry_page
        return reverse(route, args=[getattr(self.subject, key)])


class AttachScanView(ScanFormView):
    """A view that attaches an uploaded scan to the version named in the URL."""

    form_class = AttachScanForm
    heading = "写しの添付"
    submit_label = "添付"
    explanation = "紙の届出や以前の登録票をスキャンしたファイルを、この登録に添付します。"
    success_message = "写しを添付しました。"

    def get_object(self) -> Any:
        """Return the version to which the scan will be attached."""
        return self.find(self.scans.versions().select_related("department__parent"))

    def form_options(self) -> dict[str, Any]:
        """Pass the form the scans' `purpose`, which decides what files it accepts."""
        return {"purpose": self.scans.purpose}

    def perform(self, form: Any) -> Any:
        """Attach the validated upload to the version."""
        sent = form.cleaned_data["file"]
        return self.call_service(name=sent.name, content=sent.content, title=form.cleaned_data["title"])


class RemoveScanView(ScanFormView):
    """A view that removes the scan named in the URL from its version."""

    form_class = RemoveScanForm
    heading = "写しの削除"
    submit_label = "削除"
    explanation = "「{object.title}」を、この登録から削除します。履歴には残ります。"
    success_message = "写しを削除しました。"
    is_destructive = True

    def get_object(self) -> Any:
        """Return the scan, after checking that the user may remove it. Raises Http404 if its version is not visible."""
        scans = self.scans.in_sight(self.user).select_related("version__department__parent")
        scan = get_object_or_404(scans, pk=self.kwargs["pk"])
        rules.require(self.user, self.scans.remove, scan.version)
        return scan

    @property
    def subject(self) -> Any:
        """The version to which the scan is attached."""
        return self.object.version
