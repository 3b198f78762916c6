"""Locks across all processes of an installation, which need no transaction and write nothing."""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from django.db import Error
from django.db.backends.base.base import BaseDatabaseWrapper

from nerima_core.common.file_descriptors import not_inherited


@contextmanager
def advisory_lock(database: BaseDatabaseWrapper, number: int) -> Iterator[None]:
    """Hold the PostgreSQL advisory lock `number` until the block ends or the connection closes.

    Unlike a file lock, this works across hosts that share no disk.
    """
    with database.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_lock(%s)", [number])
    try:
        yield
    finally:
        with suppress(Error), database.cursor() as cursor:  # a lost connection holds no lock
            cursor.execute("SELECT pg_advisory_unlock(%s)", [number])


@contextmanager
def file_lock(path: Path, flags: int = 0) -> Iterator[None]:
    """Hold an exclusive lock on `path` until the block ends or the process exits.

    Use this with SQLite, which runs on a single host.
    """
    descriptor = os.open(path, os.O_RDONLY | flags, 0o600)
    try:
        with not_inherited(descriptor):
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            yield
    finally:
        os.close(descriptor)
