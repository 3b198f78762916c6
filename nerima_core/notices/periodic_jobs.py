"""Runs the worker's periodic jobs (定期処理), isolating each one's failure from the others.

A job has a queue entry from its start until it succeeds. So one that raises or kills its process is retried like any
entry (`notices.queue`), and the operator sees it there (`operations.health.problems`).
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
    """Register `work` as a periodic job, and return the name that the queue stores and the operator sees."""
    name = name or f"定期処理{len(_WORKS) + 1}"
    _WORKS[name] = work
    return name


def run(names: Iterable[str], now: datetime) -> None:
    """Run the named periodic jobs, skipping any that is running or has killed a worker and awaits its retry.

    A failure is logged, and does not stop the others.
    """
    for name in names:
        try:
            _attempt(name, now)
        except Exception:
            logger.exception("chore %s could not be noted in the queue", name)
            _reconnect()


def repeat(name: str, now: datetime) -> None:
    """Retry a periodic job for the queue, letting its exceptions propagate.

    An unknown name, such as that of an earlier release's job, is ignored.
    """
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
    except SystemExit, KeyboardInterrupt:  # a shutdown is not a failure
        _reconnect()
        queue.put_back(entry, now)
        raise
    else:
        entry.delete()


@transaction.atomic
def _claim(name: str) -> DBTaskResult | None:
    """Claim and return the periodic job's queue entry, creating it if needed.

    Returns None if the job is running or has killed a worker. It then waits for its retry, so that it cannot crash
    every start.
    """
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
