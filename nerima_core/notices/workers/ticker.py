"""Small work that the worker repeats several times a minute. A queued task could wait behind a long job."""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread

from django.db import OperationalError, connection
from django.db.migrations.recorder import MigrationRecorder

INTERVAL = 15.0  # seconds
_PATIENCE = 5  # seconds that a stopping worker waits for the work in hand

logger = logging.getLogger("nerima_privacy.worker")
_works: list[Callable[[], object]] = []


def register(work: Callable[[], object]) -> None:
    """Have `work` repeated. It does one batch, and returns a true value while more is left."""
    _works.append(work)


@contextmanager
def running() -> Iterator[None]:
    """Tick in a thread until the block ends."""
    over = Event()
    migrations = MigrationRecorder.Migration.objects.count()
    thread = Thread(target=_tick, args=[over, migrations], daemon=True)
    thread.start()
    try:
        yield
    finally:
        over.set()
        thread.join(_PATIENCE)


def _tick(over: Event, migrations: int) -> None:
    has_failed = False
    while not over.wait(INTERVAL):
        try:
            if MigrationRecorder.Migration.objects.count() != migrations:
                return  # this process does not know the new tables
            for work in _works:
                while work() and not over.is_set():
                    continue
            has_failed = False
        except OperationalError:
            continue  # the database is busy or away, which the worker itself reports
        except Exception:
            if not has_failed:
                logger.exception("定期的な処理に失敗しました。自動的に再試行します。")
            has_failed = True
        finally:
            connection.close()
