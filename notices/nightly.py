"""毎晩の仕事: what the worker does each night by itself.

One entry of its queue waits for the night and puts the next one there before it begins. Where no worker runs at that
hour, the entry is done as soon as one does.
"""

from collections.abc import Callable
from datetime import datetime, timedelta

from django.db import transaction
from django.utils import timezone
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from notices import housekeeping, services
from notices.tasks import run_nightly

HOUR = 2  # in the ward's time

_works: list[Callable[[datetime], object]] = []


def register(work: Callable[[datetime], object]) -> None:
    """Have `work` done each night; called while the applications start."""
    _works.append(work)


@transaction.atomic
def plan(now: datetime) -> None:
    """Put the coming night into the queue, unless one waits there."""
    waiting = DBTaskResult.objects.filter(task_path=run_nightly.module_path, status=TaskResultStatus.READY)
    if not waiting.exists():
        tonight = timezone.localtime(now).replace(hour=HOUR, minute=0, second=0, microsecond=0)
        run_nightly.using(run_after=tonight if tonight > now else tonight + timedelta(days=1)).enqueue()


def run(now: datetime) -> None:
    """The work of this night; whatever becomes of it, the next one is planned and the daily mails follow."""
    plan(now)
    try:
        housekeeping.tidy_daily(now)
        for work in _works:
            work(now)
    finally:
        services.send_digests()
