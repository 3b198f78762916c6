"""業務登録の写しのページ."""

from nerima_core.web.scans import AttachScanView, RemoveScanView
from registry.activities import scans


class _Register:
    scans = scans.SCANS
    entry_page = ("view_activity", "activity_id")
    list_page = ("業務登録", "activity_list")


class AttachActivityScanView(_Register, AttachScanView):
    service = scans.attach_activity_scan


class RemoveActivityScanView(_Register, RemoveScanView):
    service = scans.remove_activity_scan
