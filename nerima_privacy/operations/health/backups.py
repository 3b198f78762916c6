"""Records and reads the outcome of the last backup.

It is stored in VAR_DIR, and on PostgreSQL also in the shared cache, for the other hosts that make no backups.
"""

import json
import shutil
import socket
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.cache import cache
from django.db import Error, connection
from django.utils import timezone

from nerima_core.common import crash_markers, temp_files
from nerima_privacy.operations.backups import archives

LEAST_SHARE, LEAST_BYTES, AMPLE_BYTES = 0.1, 2**29, 50 * 2**30
_KEY = "last-backup"


@dataclass(frozen=True)
class BackupStatus:
    """The status of the backups.

    `made_at` is when the last complete backup was made, and `failed_at` when a later attempt failed. `is_cramped` says
    whether the backup disk was nearly full at the last attempt.
    """

    made_at: datetime | None
    failed_at: datetime | None
    is_cramped: bool


def free_bytes_if_low(folder: Path) -> int | None:
    """Return the free bytes on the disk of `folder` if it is nearly full, otherwise None."""
    try:
        total, _, free = shutil.disk_usage(folder)
    except OSError:
        return None
    return free if free < max(LEAST_BYTES, min(total * LEAST_SHARE, AMPLE_BYTES)) else None


@contextmanager
def recording_outcome(folder: Path) -> Iterator[None]:
    """Wrap the making of a backup in `folder`, and record whether it succeeded.

    If the outcome cannot be recorded, the attempt's marker file remains, which counts as a failure.
    """
    has_failed = True
    try:
        yield
        has_failed = False
    finally:
        made_at = archives.last_made()
        note = {
            "host": socket.gethostname(),
            "at": timezone.now().timestamp(),
            "made_at": made_at and made_at.timestamp(),
            "has_failed": has_failed,
            "is_cramped": free_bytes_if_low(folder) is not None,
        }
        with suppress(OSError):
            with temp_files.atomic_file(_path()) as file:
                file.write(json.dumps(note).encode())
            _marker().unlink(missing_ok=True)
            _path().chmod(0o644)  # root may have run this backup by hand
        if connection.vendor == "postgresql":
            with suppress(Error):
                cache.set(_KEY, note, None)


def has_succeeded() -> bool:
    """Return whether a backup was ever made. The other hosts' record is read only if this host has made none."""
    return (archives.last_made() or read().made_at) is not None


def read() -> BackupStatus:
    """Return the status of the backups across all hosts. Takes one query on PostgreSQL and none on SQLite."""
    notes: list[dict[str, Any]] = []
    made = [archives.last_made()]
    with suppress(OSError, ValueError):
        notes.append(json.loads(_path().read_bytes()))
    if began := crash_markers.abandoned_at(_marker()):
        notes.append({"at": began, "has_failed": True, "is_cramped": False})
    shared = cache.get(_KEY) if connection.vendor == "postgresql" else None
    if shared and shared["host"] != socket.gethostname():
        notes.append(shared)
        made.append(shared["made_at"] and datetime.fromtimestamp(shared["made_at"], UTC))
    made_at = max(filter(None, made), default=None)
    if not notes:
        return BackupStatus(made_at, None, is_cramped=False)
    last = max(notes, key=lambda note: note["at"])
    at = datetime.fromtimestamp(last["at"], UTC)
    return BackupStatus(
        made_at, at if last["has_failed"] and not (made_at and made_at > at) else None, last["is_cramped"]
    )


def _marker() -> Path:
    return Path(settings.LAST_BACKUP).with_name(crash_markers.BACKUP)


def _path() -> Path:
    return Path(f"{settings.LAST_BACKUP}-outcome")
