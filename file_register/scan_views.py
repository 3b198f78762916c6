"""個人情報ファイルの写しのページ."""

from file_register import scans
from web.scans import AttachScanView, RemoveScanView


class _Register:
    scans = scans.SCANS
    entry_page = ("view_personalfile", "file_id")
    list_page = ("個人情報ファイル", "personal_file_list")


class AttachFileScanView(_Register, AttachScanView):
    service = scans.attach_file_scan


class RemoveFileScanView(_Register, RemoveScanView):
    service = scans.remove_file_scan
