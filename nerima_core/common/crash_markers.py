"""A marker file that shows a process to have ended before it could note how. It needs neither settings nor database."""

import fcntl
import os
from contextlib import suppress
from pathlib import Path

BACKUP = "last-backup-started"  # in VAR_DIR


def begin(marker: Path) -> None:
    """Lock a new `marker` for as long as this process lives. Whoever notes the outcome removes it."""
    with suppress(OSError):
        marker.unlink(missing_ok=True)  # it may be root's
        descriptor = os.open(marker, os.O_CREAT | os.O_WRONLY)
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        os.fchmod(descriptor, 0o644)


def abandoned_at(marker: Path) -> float | None:
    """When the attempt began, if its process is gone."""
    with suppress(OSError), marker.open() as file:
        fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        return os.fstat(file.fileno()).st_mtime
    return None
