"""Helpers for sharing SQLite's single write lock.

Long-running work pauses between its transactions, and publishes its name while it holds the lock:

    for case in in_turns(cases):
        with named_transaction("廃棄の決定"):
            erase(case)
"""

import fcntl
import os
import time
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from django.conf import settings
from django.db import connection, transaction

from nerima_core.common.file_descriptors import not_inherited

TURN = 0.4  # seconds of work between two pauses
PAUSE = 0.2  # seconds; a waiting SQLite connection retries every 0.1, or less often on a busy machine
MOST_PAUSES = 10  # consecutive pauses at most, so that the work still advances in a busy hour
_NAME_BYTES = 200


def in_turns[Row](rows: Iterable[Row]) -> Iterator[Row]:
    """Yield `rows`, each to be written in a transaction of its own, and pause for other writers in between.

    SQLite has no queue of waiting writers. They poll, and would hardly ever hit the moment between two transactions.
    """
    begun = time.monotonic() - TURN  # the caller may just have held the lock
    for row in rows:
        if time.monotonic() - begun >= TURN:
            let_others_write()
            begun = time.monotonic()
        yield row


def let_others_write() -> None:
    """Pause until nobody else has written for a moment, but at most `MOST_PAUSES` times.

    Do nothing on PostgreSQL, or inside a transaction.
    """
    if connection.vendor != "sqlite" or connection.in_atomic_block:
        return
    for _ in range(MOST_PAUSES):
        before = _data_version()
        time.sleep(PAUSE)
        with transaction.atomic():  # waits for a writer who has not committed yet
            if _data_version() == before:
                return


def _data_version() -> int:
    """Return a number that changes whenever another connection commits a write."""
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA data_version")
        return int(cursor.fetchone()[0])


@contextmanager
def named_transaction(name: str) -> Iterator[None]:
    """Open a transaction and, on SQLite, publish `name` as the write lock's `holder` while it lasts.

    Any user may see the name.
    """
    # The name is published once the lock is held, and stays through the commit, which signs the history rows.
    with ExitStack() as until_committed, transaction.atomic():
        if connection.vendor == "sqlite":
            with suppress(OSError):  # the work goes ahead even if its name cannot be published
                until_committed.enter_context(_announced(name))
        yield


def holder() -> str:
    """Return the name of the `named_transaction` that holds the write lock, or "" if there is none. Makes no query."""
    with suppress(OSError), _name_file().open("rb") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return file.read(_NAME_BYTES).decode(errors="ignore").strip()
    return ""


@contextmanager
def _announced(name: str) -> Iterator[None]:
    """Publish `name` as the write lock's holder during the block, in a locked file.

    The file lock ends with the process, so killed work is never reported as the holder.
    """
    _name_file().parent.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(_name_file(), os.O_RDWR | os.O_CREAT, 0o600)
    try:
        os.write(descriptor, name.encode().ljust(_NAME_BYTES))
        fcntl.flock(descriptor, fcntl.LOCK_SH)
        with not_inherited(descriptor):
            yield
    finally:
        os.close(descriptor)


def _name_file() -> Path:
    return Path(settings.JOBS_DIR) / "writer"
