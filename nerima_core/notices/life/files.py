"""生きているしるし（SQLite）: a small file in JOBS_DIR, locked for as long as the work lives.

Not in the database: work that writes all or nothing holds one transaction from end to end, and meanwhile no other
connection could write there.
"""

import fcntl
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.db.models import BooleanField, Value

from nerima_core.common.file_descriptors import not_inherited

_WIDTH = 10  # digits of each number; one write of fixed length is never seen half


@contextmanager
def of_job(job_pk: int) -> Iterator[Callable[[int, int], None]]:
    """The job's process lives until the block or the process ends; gives what reports how far it is."""
    with _held(_path(job_pk)) as descriptor:
        yield lambda done, total: _write(descriptor, done, total)


@contextmanager
def of_import(run_pk: int) -> Iterator[None]:
    """An import that is no job lives until the block or the process ends."""
    with _held(_path(f"import-{run_pk}")):
        yield


def import_lives(run_pk: int) -> bool | None:
    """False where its process died; None where there is no sign either way."""
    try:
        with _path(f"import-{run_pk}").open() as file:
            return not _is_free(file.fileno(), fcntl.LOCK_SH)
    except FileNotFoundError:
        return None


@contextmanager
def _held(path: Path) -> Iterator[int]:
    path.parent.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        with not_inherited(descriptor):
            yield descriptor
        path.unlink(missing_ok=True)
    finally:
        os.close(descriptor)


def read(job_pk: int) -> tuple[int, int, bool]:
    """How far a job is, and whether its process lives."""
    try:
        descriptor = os.open(_path(job_pk), os.O_RDONLY)
    except FileNotFoundError:
        return 0, 0, False
    try:
        done, total = (os.pread(descriptor, 2 * _WIDTH + 1, 0).split() or [b"0", b"0"])[:2]
        return int(done), int(total), not _is_free(descriptor, fcntl.LOCK_SH)
    finally:
        os.close(descriptor)


def forget(job_pk: int) -> None:
    """Remove what a process that died has left."""
    _path(job_pk).unlink(missing_ok=True)


@contextmanager
def of_worker() -> Iterator[None]:
    """A worker lives until the block or its process ends; several may be at once."""
    _path("worker").parent.mkdir(parents=True, exist_ok=True)
    with _path("worker").open("w") as file, not_inherited(file.fileno()):
        fcntl.flock(file, fcntl.LOCK_SH)
        yield


def any_worker() -> Value:
    """Whether one lives at this moment, for a statement that asks the database something anyway."""
    try:
        with _path("worker").open() as file:
            return Value(not _is_free(file.fileno(), fcntl.LOCK_EX), BooleanField())
    except FileNotFoundError:
        return Value(False, BooleanField())


def _write(descriptor: int, done: int, total: int) -> None:
    os.pwrite(descriptor, f"{done:>{_WIDTH}} {total:>{_WIDTH}}".encode("ascii"), 0)


def _is_free(descriptor: int, lock: int) -> bool:
    """Whether nobody holds a lock that excludes this one."""
    try:
        fcntl.flock(descriptor, lock | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _path(name: int | str) -> Path:
    return Path(settings.JOBS_DIR) / str(name)
