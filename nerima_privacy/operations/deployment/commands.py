"""The commands that messages advise. On a server, only those work that bring the service's user and variables."""

import os
from pathlib import Path

from nerima_privacy.operations.deployment import variables

BACKUPS = Path("/var/backups")


def manage(var_dir: Path, prefix: str) -> str:
    """Return what stands before the name of a management command."""
    ward = _served_ward(var_dir)
    if ward is None:
        return f"{prefix}manage"
    if ward:
        return f"nerima-privacy as-service --ward {ward}"
    return "nerima-privacy as-service"


def backup(var_dir: Path, prefix: str, public_key: str) -> str:
    """Return the whole command that makes a backup now."""
    ward = _served_ward(var_dir)
    if ward:
        return f"systemctl start nerima-privacy-backup@{ward}.service"
    if ward is not None:
        return "systemctl start nerima-privacy-backup.service"
    folder = str(BACKUPS / var_dir.name)
    if not os.access(folder, os.F_OK):
        folder = "保存先のフォルダー"
    return f"{prefix}backup {folder} --to {public_key or '公開鍵（age1…）'}"


def _served_ward(var_dir: Path) -> str | None:
    """Return the ward's name, "" for a server's only ward, or None where the guide's units do not serve this data."""
    ward = var_dir.name.removeprefix(variables.USER).removeprefix("-")
    is_service_folder = var_dir == Path("/var/lib") / variables.service_user(ward)
    if is_service_folder and os.access(variables.path_of(ward), os.F_OK):
        return ward
    return None
