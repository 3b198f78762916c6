"""個人情報ファイルの写し: scans of the paper, hung on versions of the registration."""

from nerima_core.files.scanning import Scans
from registry.file_register.models import PersonalFileScan

SCANS = Scans(
    model=PersonalFileScan,
    purpose="personal-file-scan",
    label="個人情報ファイルの写し",
    attach="attach_file_scan",
    remove="remove_file_scan",
    view="view_personalfileversion",
)
