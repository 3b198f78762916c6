"""Dotted paths and logger names that are stored in a database, or that a ward's settings may name."""

from importlib import import_module

import pytest
from django.utils.module_loading import import_string

from notices import jobs
from notices.models import Job

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")  # a released path may warn that it has moved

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
PATHS = [
    "home.health.log_lines.JsonLine",
    "home.health.middleware.WatchMiddleware",
    "notices.auth.NoticeBackend",  # in every session
    "organization.models.Role",
    "organization.models.users.Role",
    "organization.permissions.RULES",
    "organization.scoping.DepartmentScoped",  # in migrations
    "printing.sheets.Sheet",
    "printing.sheets.register",
]
LOGGERS = {
    "notices.tasks": "notices.tasks",
    "operations.health.middleware": "home.health.middleware",
    "operations.health.views": "home.health.views",
}


def test_a_task_is_stored_and_found_under_its_released_path():
    for path in TASKS:
        assert import_string(path).module_path == path


def test_a_stored_job_finds_its_work():
    assert [kind for kind in JOB_KINDS if jobs.name_of(Job(kind=kind)) == jobs.OTHER] == []


def test_released_paths_can_be_imported():
    for path in PATHS:
        import_string(path)


def test_loggers_keep_their_released_names():
    assert {module: import_module(module).logger.name for module in LOGGERS} == LOGGERS
