"""片付け: what the worker writes down and clears away, once a day when it works and each time it starts."""

from datetime import date, datetime, timedelta

from django.core.management import call_command
from django.db import transaction
from django.utils import timezone

from nerima_core.common import temp_files
from nerima_core.notices import periodic_jobs, queue
from nerima_core.notices.models import UNFINISHED, Job, Notice

KEEP_RESULTS = 14  # days: the queue's own rows of what was done, of use only for finding a fault
KEEP_JOBS = 90  # days after the end; what the work wrote is not touched
KEEP_NOTICES = 365  # days after they were read

_tidied: set[date] = set()  # by this process


def _prune(now: datetime) -> None:
    """Remove old entries of the queue, jobs that ended long ago, notices read long ago."""
    call_command("prune_db_task_results", min_age_days=KEEP_RESULTS, verbosity=0)
    with transaction.atomic():
        ended = Job.objects.exclude(state__in=UNFINISHED)
        ended.filter(finished_at__lt=now - timedelta(days=KEEP_JOBS)).delete()
        Notice.objects.filter(read_at__lt=now - timedelta(days=KEEP_NOTICES)).delete()


_more = [
    periodic_jobs.define(queue.recover, "中断した処理の確認"),
    periodic_jobs.define(_prune, "古い処理とお知らせの削除"),
]


def register(call: periodic_jobs.Work, name: str = "") -> None:
    """Have other applications' old things cleared away too, as a chore `name`; called while the applications start."""
    _more.append(periodic_jobs.define(call, name))


def tidy(now: datetime) -> None:
    """Sweep the temporary folders, which needs no database, and do every chore."""
    temp_files.sweep()
    periodic_jobs.run(_more, now)
    _tidied.add(timezone.localdate(now))


def tidy_daily(now: datetime) -> None:
    """As `tidy`, unless this process did it on that day of the ward's calendar."""
    if timezone.localdate(now) not in _tidied:
        tidy(now)
