"""Temporary folders for personal data, in one place from which `sweep` removes what a killed process left behind.

A folder is locked while it is in use. The system releases the lock however the process ends, so no age or process ID
has to be guessed.
"""

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

_MEMORY = Path("/dev/shm")  # noqa: S108
_ROOM = 2**30
_PREFIX = "nerima-privacy-scratch-"


@contextmanager
def folder() -> Iterator[Path]:
    """An empty folder that only this user can read, in memory where there is room; it is removed afterwards."""
    sweep()
    has_room = os.access(_MEMORY, os.W_OK) and shutil.disk_usage(_MEMORY).free > _ROOM
    while True:
        path = Path(tempfile.mkdtemp(prefix=_PREFIX, dir=_MEMORY if has_room else None))
        with _locked(path) as is_ours:
            if is_ours:  # else another process swept it before it was locked
                try:
                    yield path
                finally:
                    shutil.rmtree(path, ignore_errors=True)
                return


def sweep() -> None:
    """Remove this user's folders that no living process holds."""
    for place in {_MEMORY, Path(tempfile.gettempdir())}:
        for path in place.glob(f"{_PREFIX}*"):
            with _locked(path) as is_ours:
                if is_ours:
                    shutil.rmtree(path, ignore_errors=True)


@contextmanager
def _locked(path: Path) -> Iterator[bool]:
    descriptor, is_ours = None, False
    with suppress(OSError):
        descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        is_ours = path.stat().st_uid == os.getuid()
    try:
        yield is_ours
    finally:
        if descriptor is not None:
            os.close(descriptor)
