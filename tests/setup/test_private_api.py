"""What the project assumes of libraries that offer no public way. pyproject.toml pins their versions."""

import pytest
from django.tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult, get_date_max

from nerima_core.notices.tasks import run_job

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def test_the_task_table_holds_what_the_queue_reads():
    run_job.enqueue(7)
    entry = DBTaskResult.objects.get()
    assert (entry.task_path, entry.args_kwargs["args"]) == ("nerima_core.notices.tasks.run_job", [7])
    assert (entry.status, entry.worker_ids, entry.run_after) == (TaskResultStatus.READY, [], get_date_max())
    entry.claim("worker")
    assert DBTaskResult.objects.running().get().worker_ids == ["worker"]
