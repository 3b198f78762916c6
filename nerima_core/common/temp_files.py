"""Temporary files with personal data: without a name, or in folders that `sweep` removes when their process is gone.

A folder is locked while it is in use. The system releases the lock however the process ends, so no age or process ID
has to be guessed.
"""

import atexit
import errno
import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import cache
from pathlib import Path
from secrets import token_hex
from typing import BinaryIO

from django.conf import settings

from nerima_core.common.file_descriptors import not_inherited

PREFIX = "nerima-scratch-"  # short: sockets are made below it, and their paths end at 107 bytes
UNFINISHED = "tmp"  # begins the name that `whole_file` needs on a file system without nameless files
_EARLIER_PREFIX = "backup-in-hand-"  # of earlier releases
_MEMORY = Path("/dev/shm")  # noqa: S108
_ROOM = 2**30

_adopted: dict[int, ExitStack] = {}  # by process ID


@contextmanager
def folder(*, is_large: bool = False) -> Iterator[Path]:
    """An empty folder that only this user can read; it is removed afterwards.

    It lies in memory where there is room; one that `is_large` lies beside the database, in VAR_DIR.
    """
    has_room = os.access(_MEMORY, os.W_OK) and shutil.disk_usage(_MEMORY).free > _ROOM
    with _folder(Path(settings.VAR_DIR) if is_large else _MEMORY if has_room else _system_folder()) as path:
        yield path


def adopt() -> None:
    """From now on `tempfile` works in a folder of this process: Django's large uploads, and every library's files.

    Called at each start, and in a forked process that may be killed apart from its parent.
    """
    if os.getpid() not in _adopted:
        stack = _adopted[os.getpid()] = ExitStack()
        with suppress(OSError):  # on a full disk the pages must still be read
            tempfile.tempdir = str(stack.enter_context(_folder(_system_folder())))


def sweep() -> None:
    """Remove this user's folders that no living process holds."""
    places = {_MEMORY, Path(settings.VAR_DIR)}
    with suppress(OSError):  # no temporary folder can be written to
        places.add(_system_folder())
    for place in places:
        names = []
        with suppress(OSError):
            names = [name for name in os.listdir(place) if name.startswith((PREFIX, _EARLIER_PREFIX))]
        for name in names:
            with suppress(OSError), _locked(place / name):  # in use, gone, or somebody else's
                _remove(place / name)


@contextmanager
def whole_file(path: Path, mode: int = 0o600) -> Iterator[BinaryIO]:
    """A file to write that has no name until the block has ended; then it takes the place of `path`."""
    unfinished = path.with_name(f"{UNFINISHED}{token_hex(8)}")
    try:
        descriptor, is_nameless = os.open(path.parent, os.O_TMPFILE | os.O_RDWR, mode), True
    except OSError as refusal:
        if refusal.errno not in {errno.EOPNOTSUPP, errno.EISDIR}:
            raise
        descriptor, is_nameless = os.open(unfinished, os.O_CREAT | os.O_EXCL | os.O_RDWR, mode), False
    try:
        with os.fdopen(descriptor, "w+b") as file:
            yield file
            file.flush()
            os.fsync(descriptor)
            if is_nameless:  # `src_dir_fd` makes Python call linkat, which alone follows the link
                os.link(f"/proc/self/fd/{descriptor}", unfinished, src_dir_fd=descriptor)
        unfinished.replace(path)
    finally:
        unfinished.unlink(missing_ok=True)


@cache
def _system_folder() -> Path:
    """TMPDIR or /tmp, as it was before `adopt`."""
    return Path(tempfile.gettempdir())


@contextmanager
def _folder(place: Path) -> Iterator[Path]:
    sweep()
    with ExitStack() as held:
        while True:
            path, owner = Path(tempfile.mkdtemp(prefix=PREFIX, dir=place)), os.getpid()
            with suppress(BlockingIOError, FileNotFoundError):  # another process swept it before it was locked
                held.enter_context(_locked(path))
                break
        try:
            yield path
        finally:
            if os.getpid() == owner:
                _remove(path)


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        with not_inherited(descriptor):
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if path.stat().st_uid != os.geteuid():
                raise PermissionError(path)
            yield
    finally:
        os.close(descriptor)


def _remove(path: Path) -> None:
    for _ in range(3):  # the child of a killed process may still be writing
        shutil.rmtree(path, ignore_errors=True)


def _leave() -> None:
    if stack := _adopted.get(os.getpid()):
        stack.close()


atexit.register(_leave)  # at import, so that it comes after the libraries' own handlers, which expect their files
