"""The periodic jobs that the worker runs every hour, after it starts, and after the nightly run.

Their queue entry has a lower priority than other due work, so that a backlog being worked off is not reported as stuck.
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
    """Register `work` to run every hour and, with `at_start`, when the worker starts. Call it while the apps start."""
    name = periodic_jobs.define(work, name)
    _works.append(name)
    if at_start:
        _works_at_start.append(name)


def giving_way(work: Callable[[date, Callable[[], bool]], bool]) -> periodic_jobs.Work:
    """Wrap long hourly work so that it gives way to queued jobs and mail, and resumes after them.

    `work` receives today's date and a function that says whether any are waiting. It returns False if it stopped early.
    """

    def chore(now: datetime) -> None:
        if not work(timezone.localdate(now), queue.is_waited_for):
            plan(timezone.now())

    return chore


@transaction.atomic
def plan(at: datetime) -> None:
    """Schedule the next hourly run for `at`, replacing any pending one. Does nothing unless WATCH_OPERATION is set."""
    if settings.WATCH_OPERATION:
        DBTaskResult.objects.filter(task_path=run_hourly.module_path, status=TaskResultStatus.READY).delete()
        run_hourly.using(run_after=at, priority=-1).enqueue()


@transaction.atomic
def plan_start(now: datetime) -> None:
    """Queue the periodic jobs that run when the worker starts. Does nothing unless WATCH_OPERATION is set.

    The regular hourly run keeps its time, however often the worker is restarted, except that it runs at once after an
    upgrade.
    """
    if not settings.WATCH_OPERATION:
        return
    waiting = DBTaskResult.objects.filter(task_path=run_hourly.module_path, status=TaskResultStatus.READY)
    next_run = waiting.aggregate(time=Max("run_after"))["time"] or now + timedelta(hours=1)
    # Run at once after an upgrade: until the first run, each new task is treated as already known to its owner.
    is_upgraded = Reminder.objects.filter(key=Reminder.UPGRADE, kept_until=timezone.localdate(now)).exists()
    if is_upgraded or next_run <= now:
        plan(now)
    else:
        plan(next_run)
        run_hourly.using(run_after=now, priority=-1).enqueue(is_start=True)


def run_at_start(now: datetime) -> None:
    periodic_jobs.run(_works_at_start, now)


def run(now: datetime) -> None:
    """Schedule the next hourly run, then run all the hourly jobs."""
    plan(now + timedelta(hours=1))
    periodic_jobs.run(_works, now)
