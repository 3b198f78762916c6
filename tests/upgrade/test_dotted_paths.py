"""Dotted paths and logger names that are stored in a database, or that a ward's settings may name."""

from importlib import import_module

import pytest
from django.utils.module_loading import import_string

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")  # a released path may warn that it has moved

TASKS = ["run_chore", "run_hourly", "run_job", "run_nightly", "send_digest", "send_notice", "send_text"]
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
    for name in TASKS:
        assert import_string(f"notices.tasks.{name}").module_path == f"notices.tasks.{name}"


def test_released_paths_can_be_imported():
    for path in PATHS:
        import_string(path)


def test_loggers_keep_their_released_names():
    assert {module: import_module(module).logger.name for module in LOGGERS} == LOGGERS
