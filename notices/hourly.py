"""毎時の確認: what the worker looks at each hour, after a start and after the night's work.

Its entry comes after everything else that is due, so that what is just being caught up with is not taken for stuck.
"""

from collections.abc import Callable
from datetime import date, datetime, timedelta

from django.conf import settings
from django.db import transaction
from django.utils import timezone
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from notices import chores, queue
from notices.tasks import run_hourly

_works: list[str] = []


def register(work: chores.Work, name: str = "") -> None:
    """Have `work` done each hour; called while the applications start."""
    _works.append(chores.define(work, name))


def giving_way(work: Callable[[date, Callable[[], bool]], bool]) -> chores.Work:
    """For long work that stops, and returns False, when a job or a mail waits. It is called again after those."""

    def chore(now: datetime) -> None:
        if not work(timezone.localdate(now), queue.is_waited_for):
            plan(timezone.now())

    return chore


@transaction.atomic
def plan(at: datetime) -> None:
    """The next look is `at` that time, in place of one that waits."""
    if settings.WATCH_OPERATION:
        DBTaskResult.objects.filter(task_path=run_hourly.module_path, status=TaskResultStatus.READY).delete()
        run_hourly.using(run_after=at, priority=-1).enqueue()


def run(now: datetime) -> None:
    """Plan the next look, then take this one."""
    plan(now + timedelta(hours=1))
    chores.run(_works, now)
