"""Keeps the audit trail's search index current: a request indexes a small backlog itself, and queues a large one."""

from django.db import connection
from django.http import HttpRequest
from django.tasks import TaskResultStatus, task
from django_tasks_db.models import DBTaskResult

from nerima_core.exchange import slow_requests
from nerima_core.notices.workers import queues
from oversight.audits.trail import grouping, indexing

ON_A_PAGE = 100  # most changes that a page indexes itself, so that it shows what was just saved


def index_before_page() -> int:
    """Index a small backlog of changes before a page is shown, or queue a large one.

    Return how many remain unindexed.
    """
    return _index_or_queue(ON_A_PAGE)


def index_before_export(request: HttpRequest) -> int:
    """Update the audit trail's search index before an export, and return how many changes the export will lack.

    With a large backlog, a browser's request continues as a background job, which indexes everything first.
    """
    if isinstance(request, slow_requests.JobRequest):
        indexing.complete()
        return 0
    if indexing.left() > ON_A_PAGE:
        slow_requests.continue_as_job(request)
    return _index_or_queue(indexing.AT_ONCE)  # the download waits for this batch


def _index_or_queue(most: int) -> int:
    left = indexing.left()
    if not left or connection.is_read_only:  # type: ignore[attr-defined]
        return left
    if left <= most:
        return indexing.catch_up()
    _queue()
    return left


def index_one_batch() -> int:
    """Add one batch of changes to the audit trail's search index, and return how many are left.

    Runs in the background worker. Returns 0 if the database is read-only.
    """
    if not indexing.left() or connection.is_read_only:  # type: ignore[attr-defined]
        return 0
    return indexing.catch_up()


def group_one_batch() -> bool:
    """Group a batch of the audit trail index's rows by user and HTTP request, and return whether more may be left.

    Runs in the background worker.
    """
    return not connection.is_read_only and grouping.catch_up()  # type: ignore[attr-defined]


def _queue() -> None:
    if not DBTaskResult.objects.filter(task_path=index_more.module_path, status=TaskResultStatus.READY).exists():
        index_more.enqueue()


@task(queue_name=queues.INTERACTIVE, priority=-1)
def index_more() -> None:
    """Index one batch of changes and queue the next, if any, so that a print job can run in between."""
    if indexing.catch_up():
        _queue()
