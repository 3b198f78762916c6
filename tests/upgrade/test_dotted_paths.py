"""Dotted paths and logger names that are stored in a database, or that a ward's log collector may name."""

from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection
from django.utils.module_loading import import_string
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import jobs
from nerima_core.notices.delivery import Undelivered
from nerima_core.notices.models import Job

# As 1.0.0 stored them.
TASKS = [
    *(f"notices.tasks.run_{name}" for name in ("chore", "hourly", "job", "nightly")),
    *(f"notices.tasks.send_{name}" for name in ("digest", "notice", "text")),
    "audits.trail.backlog.index_more",
    "files.private.delete_expired",
    "files.gate.services.inspect_later",
    "files.gate.exposures.inspect_sent",
    "files.gate.exposures.list_exposures",
    "home.demo.loading.finish",
]
JOB_KINDS = [
    *("check_import", "apply_import", "slow-request", "first-passwords", "batch-print", "trail-check"),
    *("redaction-check", "redaction-copy", "read-originals", "burn-copy", "council-packet", "entry-update"),
    "disposal",
]
LOGGERS = {
    "nerima_core.notices.tasks": "notices.tasks",
    "nerima_privacy.operations.health.middleware": "home.health.middleware",
    "nerima_privacy.operations.health.views": "home.health.views",
}


def migrated_entries(**paths):
    """One entry of the queue for each task, as the migration leaves it."""
    arguments = {"args": [], "kwargs": {}}
    entries = [DBTaskResult.objects.create(task_path=path, args_kwargs=arguments, **paths) for path in TASKS]
    import_module("nerima_core.notices.migrations.0008_moved_tasks").rewrite_paths(apps, connection.schema_editor())
    return DBTaskResult.objects.filter(pk__in=[entry.pk for entry in entries])


@pytest.mark.django_db
def test_a_task_that_an_earlier_release_queued_is_found():
    paths = [entry.task_path for entry in migrated_entries()]
    assert len(paths) == len(TASKS)
    assert [import_string(path).module_path for path in paths] == paths


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("stored", "error"), [("notices.delivery.Undelivered", Undelivered), ("builtins.OSError", OSError)]
)
def test_the_fault_of_its_last_try_keeps_its_class_and_its_text(stored, error):
    entry = migrated_entries(exception_class_path=stored, traceback=f"Traceback\n{stored}: 宛先不明\n").first()
    assert import_string(entry.exception_class_path) is error
    assert entry.traceback.splitlines()[-1] == f"{entry.exception_class_path}: 宛先不明"


def test_a_stored_job_finds_its_work():
    assert [kind for kind in JOB_KINDS if jobs.name_of(Job(kind=kind)) == jobs.OTHER] == []


def test_loggers_keep_their_released_names():
    assert {module: import_module(module).logger.name for module in LOGGERS} == LOGGERS
