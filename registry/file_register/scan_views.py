"""個人情報ファイルの写しのページ."""

from nerima_core.web.scans import AttachScanView, RemoveScanView
from registry.file_register import scans


class _Register:
    scans = scans.SCANS
    entry_page = ("view_personalfile", "file_id")
    list_page = ("個人情報ファイル", "personal_file_list")


class AttachFileScanView(_Register, AttachScanView):
    service = scans.attach_file_scan


class RemoveFileScanView(_Register, RemoveScanView):
    service = scans.remove_file_scan
