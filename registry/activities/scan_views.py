"""業務登録の写しのページ."""

from functools import partial

from nerima_core.files import scanning
from nerima_core.web.scans import AttachScanView, RemoveScanView
from registry.activities.scans import SCANS


class _Register:
    scans = SCANS
    entry_page = ("view_activity", "activity_id")
    list_page = ("業務登録", "activity_list")


class AttachActivityScanView(_Register, AttachScanView):
    service = partial(scanning.attach, SCANS)


class RemoveActivityScanView(_Register, RemoveScanView):
    service = partial(scanning.remove, SCANS)
