"""Temporary files for personal data. They are unnamed, or in folders that `sweep` removes after their process dies.

A folder is locked while it is in use. The system releases the lock however the process ends, so there is no need to
guess from its age or a process ID.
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

PREFIX = "nerima-scratch-"  # kept short, because sockets are created in it and their paths are limited to 107 bytes
UNFINISHED = "tmp"  # the prefix of the temporary name that `atomic_file` uses
_EARLIER_PREFIX = "backup-in-hand-"  # used by earlier releases
_MEMORY = Path("/dev/shm")  # noqa: S108
_ROOM = 2**30

_adopted: dict[int, ExitStack] = {}  # by process ID


@contextmanager
def folder(*, is_large: bool = False) -> Iterator[Path]:
    """Yield an empty temporary folder that only this OS user can read, and remove it afterwards.

    It is created in memory (/dev/shm) if there is room, else in the system's temporary folder. With `is_large`, it is
    created in VAR_DIR.
    """
    has_room = os.access(_MEMORY, os.W_OK) and shutil.disk_usage(_MEMORY).free > _ROOM
    with _folder(Path(settings.VAR_DIR) if is_large else _MEMORY if has_room else _system_folder()) as path:
        yield path


def use_process_folder() -> None:
    """Point `tempfile` at a folder owned by this process, so that `sweep` also cleans up uploads and libraries' files.

    Call this at every start, and in a forked process that may be killed independently of its parent. Nothing changes if
    the folder cannot be created.
    """
    if os.getpid() not in _adopted:
        stack = _adopted[os.getpid()] = ExitStack()
        with suppress(OSError):  # pages must stay readable when the disk is full
            tempfile.tempdir = str(stack.enter_context(_folder(_system_folder())))


def sweep() -> None:
    """Remove this OS user's temporary folders that no running process has locked."""
    places = {_MEMORY, Path(settings.VAR_DIR)}
    with suppress(OSError):  # raised if no system temporary folder is writable
        places.add(_system_folder())
    for place in places:
        names = []
        with suppress(OSError):
            names = [name for name in os.listdir(place) if name.startswith((PREFIX, _EARLIER_PREFIX))]
        for name in names:
            with suppress(OSError), _locked(place / name):  # in use, gone, or somebody else's
                _remove(place / name)


@contextmanager
def atomic_file(path: Path, mode: int = 0o600) -> Iterator[BinaryIO]:
    """Yield a file to write that atomically replaces `path` when the block succeeds.

    Until then the file has no name, if the file system supports that.
    """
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
            if is_nameless:  # `src_dir_fd` makes Python call linkat, the only call that follows the symlink
                os.link(f"/proc/self/fd/{descriptor}", unfinished, src_dir_fd=descriptor)
        unfinished.replace(path)
    finally:
        unfinished.unlink(missing_ok=True)


@cache
def _system_folder() -> Path:
    """Return the system's temporary folder (TMPDIR or /tmp), as it was before `use_process_folder`
    redirected `tempfile`.
    """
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


atexit.register(_leave)  # registered at import, so that it runs after the libraries' handlers, which need their files
