"""Builds the shell commands that messages suggest to the operator.

On a server, a command works only if it runs as the service's user and with the service's environment.
"""

import os
from pathlib import Path

from nerima_privacy.operations.deployment import variables

BACKUPS = Path("/var/backups")


def manage(var_dir: Path, prefix: str) -> str:
    """Return the shell command that the operator types before a management command's name on this installation."""
    ward = _served_ward(var_dir)
    if ward is None:
        return f"{prefix}manage"
    if ward:
        return f"nerima-privacy as-service --ward {ward}"
    return "nerima-privacy as-service"


def backup(var_dir: Path, prefix: str, public_key: str) -> str:
    """Return the shell command that makes a backup of this installation right away.

    It has Japanese placeholders where the folder or the public key is not known.
    """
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
    """Return the name of the ward whose systemd service uses `var_dir`, or "" if it is the server's only ward.

    Return None if no service that was set up as in the guide uses this folder.
    """
    ward = var_dir.name.removeprefix(variables.USER).removeprefix("-")
    is_service_folder = var_dir == Path("/var/lib") / variables.service_user(ward)
    if is_service_folder and os.access(variables.path_of(ward), os.F_OK):
        return ward
    return None
