"""個人情報ファイルの写しのページ."""

from functools import partial

from nerima_core.files import scanning
from nerima_core.web.scans import AttachScanView, RemoveScanView
from registry.file_register.scans import SCANS


class _Register:
    scans = SCANS
    entry_page = ("view_personalfile", "file_id")
    list_page = ("個人情報ファイル", "personal_file_list")


class AttachFileScanView(_Register, AttachScanView):
    service = partial(scanning.attach, SCANS)


class RemoveFileScanView(_Register, RemoveScanView):
    service = partial(scanning.remove, SCANS)
