"""Dotted paths and logger names that are stored in a database, or that a ward's log collector may name."""

from importlib import import_module

from django.utils.module_loading import import_string

from nerima_core.notices import jobs
from nerima_core.notices.models import Job

TASKS = [
    *(f"nerima_core.notices.tasks.run_{name}" for name in ("chore", "hourly", "job", "nightly")),
    *(f"nerima_core.notices.tasks.send_{name}" for name in ("digest", "notice", "text")),
    "oversight.audits.trail.backlog.index_more",
    "nerima_core.files.private.delete_expired",
    "nerima_core.files.gate.services.inspect_later",
    "nerima_core.files.gate.exposures.inspect_sent",
    "nerima_core.files.gate.exposures.list_exposures",
    "nerima_privacy.home.demo.loading.finish",
]
JOB_KINDS = [
    *("check_import", "apply_import", "slow-request", "first-passwords", "batch-print", "trail-check"),
    *("redaction-check", "redaction-copy", "read-originals", "burn-copy", "council-packet", "entry-update"),
    "disposal",
]
BACKENDS = ["nerima_core.notices.auth.NoticeBackend", "nerima_core.signin.ldap.backend.LdapBackend"]
LOGGERS = {
    "nerima_core.notices.tasks": "notices.tasks",
    "nerima_privacy.operations.health.middleware": "home.health.middleware",
    "nerima_privacy.operations.health.views": "home.health.views",
}


def test_a_task_is_stored_and_found_under_its_released_path():
    for path in TASKS:
        assert import_string(path).module_path == path


def test_a_stored_job_finds_its_work():
    assert [kind for kind in JOB_KINDS if jobs.name_of(Job(kind=kind)) == jobs.OTHER] == []


def test_a_stored_session_finds_its_backend():
    assert [path for path in BACKENDS if not hasattr(import_string(path), "get_user")] == []


def test_loggers_keep_their_released_names():
    assert {module: import_module(module).logger.name for module in LOGGERS} == LOGGERS
