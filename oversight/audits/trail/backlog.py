"""What a request does about the changes that are not indexed yet: it adds a few, and queues the rest."""

from django.db import connection
from django.http import HttpRequest
from django.tasks import TaskResultStatus, task
from django_tasks_db.models import DBTaskResult

from nerima_core.exchange import slow_requests
from nerima_core.notices.workers import queues
from oversight.audits.trail import grouping, indexing

ON_A_PAGE = 100  # changes that a page indexes itself, so that it shows what was just saved


def before_page() -> int:
    """Return how many changes the page cannot find yet."""
    return _index_or_queue(ON_A_PAGE)


def before_file(request: HttpRequest) -> int:
    """Return how many changes the file will lack. A browser's file is made by a job instead, and lacks none."""
    if isinstance(request, slow_requests.JobRequest):
        indexing.complete()
        return 0
    if indexing.left() > ON_A_PAGE:
        slow_requests.continue_as_job(request)
    return _index_or_queue(indexing.AT_ONCE)  # the download waits for it


def _index_or_queue(most: int) -> int:
    left = indexing.left()
    if not left or connection.is_read_only:  # type: ignore[attr-defined]
        return left
    if left <= most:
        return indexing.catch_up()
    _queue()
    return left


def keep_up() -> int:
    """Index one batch for the worker, and return how many changes are left."""
    if not indexing.left() or connection.is_read_only:  # type: ignore[attr-defined]
        return 0
    return indexing.catch_up()


def keep_grouping() -> bool:
    """Group one batch for the worker, and return whether more may be left."""
    return not connection.is_read_only and grouping.catch_up()  # type: ignore[attr-defined]


def _queue() -> None:
    if not DBTaskResult.objects.filter(task_path=index_more.module_path, status=TaskResultStatus.READY).exists():
        index_more.enqueue()


@task(queue_name=queues.INTERACTIVE, priority=-1)
def index_more() -> None:
    """Index one batch and queue the next, so that a print can come in between."""
    if indexing.catch_up():
        _queue()
