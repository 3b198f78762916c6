"""順番: what becomes of an entry of the queue that failed, or whose worker died with it in hand.

It is tried again, later and later, and in the end stays there as failed, for the administrator to see. What is put into
the queue must therefore do no harm when it is done twice; a job looks after itself (notices.jobs).
"""

import logging
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from django.db import Error
from django.db.models import Count, Min, Q
from django.dispatch import receiver
from django.utils import timezone
from django_tasks import TaskResultStatus
from django_tasks.signals import task_finished
from django_tasks_db.models import DBTaskResult, get_date_max

from notices import jobs
from notices.models import Job, JobState
from notices.tasks import run_job

logger = logging.getLogger(__name__)

# Before each new try. A mail server may be away for a night.
PAUSES = tuple(timedelta(minutes=minutes) for minutes in (1, 5, 20, 60, 240, 720))
LOST = timedelta(hours=1)  # no mail and no night's work takes as long


NAMES = {
    "send_notice": "お知らせのメール",
    "send_digest": "まとめメール",
    "send_text": "その他のメール",
    "run_nightly": "夜間処理",
}


class Standing(NamedTuple):
    """順番の状況: of one kind of entry, how many wait, when the first is due (None: now), and how many have failed."""

    name: str
    waiting: int
    due_at: datetime | None
    failed: int


class WorkerLost(Exception):
    """The worker died each time that it had this entry in hand."""


@receiver(task_finished)
def look_after(sender: object, task_result: Any, **kwargs: object) -> None:
    """Try again what has just failed, and what a worker that died has left."""
    entry = task_result.db_result
    if entry.status == TaskResultStatus.FAILED and len(entry.worker_ids) <= len(PAUSES):
        _put_back(entry, timezone.now() + PAUSES[len(entry.worker_ids) - 1])
    try:
        recover(timezone.now())
    except Error:  # raised here it would count against the entry, which would be done once more
        logger.exception("the queue could not be looked after; the next entry does it")


def recover(now: datetime) -> None:
    """Find jobs without a process, and put back what is at work for so long that nobody can be working on it."""
    jobs.note_interrupted()
    running = {str(pk) for pk in Job.objects.filter(state=JobState.RUNNING).values_list("pk", flat=True)}
    for entry in DBTaskResult.objects.running().filter(started_at__lt=now - LOST):
        if _job_of(entry) in running:
            continue
        if len(entry.worker_ids) <= len(PAUSES):
            _put_back(entry, now)
        else:
            entry.set_failed(WorkerLost())


def standing() -> list[Standing]:
    """What stands in the queue beside the jobs, each kind on its line; one statement."""
    waits = ~Q(status__in=[TaskResultStatus.SUCCESSFUL, TaskResultStatus.FAILED])
    kinds = DBTaskResult.objects.order_by().values_list("task_path")
    counted = kinds.annotate(
        waiting=Count("pk", filter=waits),
        due_at=Min("run_after", filter=waits & Q(run_after__lt=get_date_max())),
        failed=Count("pk", filter=Q(status=TaskResultStatus.FAILED)),
    )
    found = {path.rpartition(".")[2]: figures for path, *figures in counted}
    return [Standing(name, *found.get(code, (0, None, 0))) for code, name in NAMES.items()]


def _put_back(entry: DBTaskResult, at: datetime) -> None:
    entry.status, entry.run_after, entry.finished_at = TaskResultStatus.READY, at, None
    entry.save(update_fields=["status", "run_after", "finished_at"])


def _job_of(entry: DBTaskResult) -> str:
    return str(entry.args_kwargs["args"][0]) if entry.task_path == run_job.module_path else ""
