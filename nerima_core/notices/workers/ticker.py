"""Runs small recurring work in a thread of the worker, several times a minute.

A queued task could wait behind a long job.
"""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread

from django.db import OperationalError, connection
from django.db.migrations.recorder import MigrationRecorder

INTERVAL = 15.0  # seconds
_STOP_TIMEOUT = 5  # seconds that a stopping worker waits for running work

logger = logging.getLogger("nerima_privacy.worker")
_works: list[Callable[[], object]] = []


def register(work: Callable[[], object]) -> None:
    """Register `work` to be called several times a minute in a thread of the worker.

    It must do one batch, and return a true value while more is left.
    """
    _works.append(work)


@contextmanager
def running() -> Iterator[None]:
    """Run the registered work periodically in a background thread, until the block ends or a migration runs."""
    over = Event()
    migrations = MigrationRecorder.Migration.objects.count()
    thread = Thread(target=_tick, args=[over, migrations], daemon=True)
    thread.start()
    try:
        yield
    finally:
        over.set()
        thread.join(_STOP_TIMEOUT)


def run_alone() -> None:
    """Run the registered work periodically, as all that this process does, until it is terminated."""
    with running():
        Event().wait()


def _tick(over: Event, migrations: int) -> None:
    has_failed = False
    while not over.wait(INTERVAL):
        try:
            if MigrationRecorder.Migration.objects.count() != migrations:
                return  # the database was migrated, so this process's models are out of date
            for work in _works:
                while work() and not over.is_set():
                    continue
            has_failed = False
        except OperationalError:
            continue  # the database is busy or unreachable, which the worker itself reports
        except Exception:
            if not has_failed:
                logger.exception("定期的な処理に失敗しました。自動的に再試行します。")
            has_failed = True
        finally:
            connection.close()
