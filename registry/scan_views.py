"""業務登録の写しのページ."""

from registry import scans
from web.scans import AttachScanView, RemoveScanView


class _Register:
    scans = scans.SCANS
    entry_page = ("view_activity", "activity_id")
    list_page = ("業務登録", "activity_list")


class AttachActivityScanView(_Register, AttachScanView):
    service = scans.attach_activity_scan


class RemoveActivityScanView(_Register, RemoveScanView):
    service = scans.remove_activity_scan
