"""Marker files that reveal that a process died before it could record its outcome.

This module needs neither Django's settings nor a database.
"""

import fcntl
import os
from contextlib import suppress
from pathlib import Path

BACKUP = "last-backup-started"  # in VAR_DIR


def begin(marker: Path) -> None:
    """Create the marker file and lock it until this process exits, ignoring any OSError.

    The code that records the outcome must remove it.
    """
    with suppress(OSError):
        marker.unlink(missing_ok=True)  # the old marker may be owned by root
        descriptor = os.open(marker, os.O_CREAT | os.O_WRONLY)
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        os.fchmod(descriptor, 0o644)


def abandoned_at(marker: Path) -> float | None:
    """Return the marker's timestamp if the process that created it has died; None if it is missing or still locked."""
    with suppress(OSError), marker.open() as file:
        fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        return os.fstat(file.fileno()).st_mtime
    return None
