"""毎時の確認: what the worker looks at each hour, after a start and after the night's work.

Its entry comes after everything else that is due, so that what is just being caught up with is not taken for stuck.
"""

from collections.abc import Callable
from datetime import date, datetime, timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import Max
from django.tasks import TaskResultStatus
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import periodic_jobs, queue
from nerima_core.notices.models import Reminder
from nerima_core.notices.tasks import run_hourly

_works: list[str] = []
_works_at_start: list[str] = []


def register(work: periodic_jobs.Work, name: str = "", *, at_start: bool = True) -> None:
    """Have `work` done each hour; called while the applications start."""
    name = periodic_jobs.define(work, name)
    _works.append(name)
    if at_start:
        _works_at_start.append(name)


def giving_way(work: Callable[[date, Callable[[], bool]], bool]) -> periodic_jobs.Work:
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


@transaction.atomic
def plan_start(now: datetime) -> None:
    """Queue the chores of a worker's start. The others keep their hour, however often the worker is started."""
    if not settings.WATCH_OPERATION:
        return
    waiting = DBTaskResult.objects.filter(task_path=run_hourly.module_path, status=TaskResultStatus.READY)
    next_run = waiting.aggregate(time=Max("run_after"))["time"] or now + timedelta(hours=1)
    # Until its first round, an upgraded ward takes each new task for one that its owner already knew.
    is_upgraded = Reminder.objects.filter(key=Reminder.UPGRADE, kept_until=timezone.localdate(now)).exists()
    if is_upgraded or next_run <= now:
        plan(now)
    else:
        plan(next_run)
        run_hourly.using(run_after=now, priority=-1).enqueue(is_start=True)


def run_at_start(now: datetime) -> None:
    periodic_jobs.run(_works_at_start, now)


def run(now: datetime) -> None:
    """Plan the next look, then take this one."""
    plan(now + timedelta(hours=1))
    periodic_jobs.run(_works, now)
