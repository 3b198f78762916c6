"""毎時の確認: what the worker looks at each hour, after a start and after the night's work.

Its entry comes after everything else that is due, so that what is just being caught up with is not taken for stuck.
"""

from datetime import datetime, timedelta

from django.conf import settings
from django.db import transaction
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from notices import chores
from notices.tasks import run_hourly

_works: list[str] = []


def register(work: chores.Work, name: str = "") -> None:
    """Have `work` done each hour; called while the applications start."""
    _works.append(chores.define(work, name))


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
