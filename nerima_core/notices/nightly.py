"""毎晩の仕事: what the worker does each night by itself.

One entry of its queue waits for the night and puts the next one there before it begins. Where no worker runs at that
hour, the entry is done as soon as one does.
"""

from datetime import datetime, timedelta

from django.db import transaction
from django.tasks import TaskResultStatus
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import hourly, housekeeping, periodic_jobs, services
from nerima_core.notices.tasks import run_nightly

HOUR = 2  # in the ward's time

_works: list[str] = []
_DIGESTS = periodic_jobs.define(lambda now: services.send_digests(), "まとめメールの作成")


def register(work: periodic_jobs.Work, name: str = "") -> None:
    """Have `work` done each night, as a chore `name`; called while the applications start."""
    _works.append(periodic_jobs.define(work, name))


@transaction.atomic
def plan(now: datetime) -> None:
    """Put the coming night into the queue, unless one waits there."""
    waiting = DBTaskResult.objects.filter(task_path=run_nightly.module_path, status=TaskResultStatus.READY)
    if not waiting.exists():
        tonight = timezone.localtime(now).replace(hour=HOUR, minute=0, second=0, microsecond=0)
        run_nightly.using(run_after=tonight if tonight > now else tonight + timedelta(days=1)).enqueue()


def run(now: datetime) -> None:
    """The work of this night, the next one planned first; then the daily mails, and a look at what has failed."""
    plan(now)
    housekeeping.tidy(now)
    periodic_jobs.run([*_works, _DIGESTS], now)
    hourly.plan(now)
