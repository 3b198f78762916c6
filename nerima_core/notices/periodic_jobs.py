"""定期処理: the pieces of work that the worker does by itself. Each fails alone.

A chore has an entry in the queue from when it begins until it has succeeded. So one that raises, or takes its process
with it, is tried again as any entry is (notices.queue), and the operator sees it there (operations.health.problems).
"""

import logging
from collections.abc import Callable, Iterable
from datetime import datetime

from django.db import close_old_connections, connection, transaction
from django.tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import queue
from nerima_core.notices.tasks import run_chore

logger = logging.getLogger("notices.chores")

Work = Callable[[datetime], object]
_WORKS: dict[str, Work] = {}


def define(work: Work, name: str = "") -> str:
    """Make `work` known; returns the name under which the queue stores it and the operator reads it."""
    name = name or f"定期処理{len(_WORKS) + 1}"
    _WORKS[name] = work
    return name


def run(names: Iterable[str], now: datetime) -> None:
    """Do each of them, whatever becomes of the others."""
    for name in names:
        try:
            _attempt(name, now)
        except Exception:
            logger.exception("chore %s could not be noted in the queue", name)
            _reconnect()


def repeat(name: str, now: datetime) -> None:
    """A later try, for the queue, which hears what it raises. A chore of an earlier release has nothing left to do."""
    if name in _WORKS:
        _WORKS[name](now)


def _attempt(name: str, now: datetime) -> None:
    entry = _claim(name)
    if entry is None:
        return
    try:
        _WORKS[name](now)
    except Exception as fault:
        logger.exception("chore %s failed", name)
        _reconnect()
        entry.set_failed(fault)
        queue.try_later(entry)
    except SystemExit, KeyboardInterrupt:  # a stop is no failure
        _reconnect()
        queue.put_back(entry, now)
        raise
    else:
        entry.delete()


@transaction.atomic
def _claim(name: str) -> DBTaskResult | None:
    """None while a worker has it in hand, or has died of it: then it waits for its turn, and ends no start."""
    entries = DBTaskResult.objects.select_for_update().filter(task_path=run_chore.module_path)
    entry: DBTaskResult | None = (
        entries.exclude(status=TaskResultStatus.SUCCESSFUL).filter(args_kwargs__args__0=name).first()
    )
    if entry is None:
        entry = entries.get(pk=run_chore.enqueue(name).id)
    elif entry.status == TaskResultStatus.RUNNING or entry.exception_class_path.endswith(queue.WorkerLost.__name__):
        return None
    entry.claim("chores")
    return entry


def _reconnect() -> None:
    if not connection.in_atomic_block:
        close_old_connections()
