"""新しいデータベース: a program never writes into tables of a version it does not know."""

import os
import sqlite3
from contextlib import closing

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django_tasks_db.models import DBTaskResult

from nerima_core.common import schema_version
from nerima_core.notices import hourly
from nerima_privacy import serve
from nerima_privacy.settings import checks
from tests.setup.ports import free_port
from tests.setup.test_production import gunicorn, run
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def test_migrating_a_database_of_a_later_version_is_refused_and_says_why():
    MigrationRecorder(connection).record_applied("records", "9999_of_a_later_version")
    with pytest.raises(CommandError, match="9999_of_a_later_version"):
        call_command("migrate", verbosity=0, skip_checks=False)


def test_a_database_of_a_later_version_is_neither_prepared_nor_served(monkeypatch, capsys):
    MigrationRecorder(connection).record_applied("records", "9999_of_a_later_version")
    monkeypatch.setattr(serve, "call_command", lambda *names, **options: pytest.fail(f"{names} was called"))
    with pytest.raises(SystemExit):
        serve.prepare()
    assert "9999_of_a_later_version" in capsys.readouterr().err
    assert any("9999_of_a_later_version" in line for line in checks.installation_refusals())


@pytest.mark.both_engines
@pytest.mark.parametrize("is_production", [True, False])
def test_neither_pages_nor_worker_start_on_tables_that_do_not_fit(is_production, settings, monkeypatch, capsys):
    settings.REFUSE_UNSAFE_START = is_production
    monkeypatch.setattr(checks, "refuse_unsafe_settings", lambda: None)  # those of the tests are no ward's
    monkeypatch.setattr(checks, "close_connections", lambda: None)  # the test's transaction
    applied = MigrationRecorder(connection)
    states = {
        "9999_of_a_later_version": lambda: applied.record_applied("records", "9999_of_a_later_version"),
        "newapp.0001_initial": lambda: applied.record_applied("newapp", "0001_initial"),
        "manage migrate": lambda: applied.record_unapplied("notices", "0004_reworded_labels"),
        "move_database": lambda: connection.cursor().execute(
            f"CREATE TABLE {schema_version.UNFINISHED_MOVE} (id integer)"
        ),
    }
    for named, spoil in states.items():
        with rolled_back():
            spoil()
            with pytest.raises(SystemExit, match="3"):
                checks.refuse_unsafe_start()
            assert named in capsys.readouterr().err
            with pytest.raises(CommandError, match=f"起動できません: .*{named}") as refusal:
                call_command("db_worker", batch=True)
            assert refusal.value.returncode == 3


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_a_running_worker_takes_no_task_after_a_migration(monkeypatch, request):
    def migrate_meanwhile(now):
        MigrationRecorder(connection).record_applied("newapp", "0001_initial")
        request.addfinalizer(lambda: MigrationRecorder(connection).record_unapplied("newapp", "0001_initial"))
        DBTaskResult.objects.create(
            task_path="later.task", args_kwargs={"args": [], "kwargs": {}}, backend_name="default"
        )

    monkeypatch.setattr(hourly, "plan", migrate_meanwhile)
    with pytest.raises(CommandError, match="テーブルが更新された") as refusal:
        call_command("db_worker", batch=True, interval=0, startup_delay=False)
    assert (refusal.value.returncode, {*DBTaskResult.objects.values_list("status", flat=True)}) == (3, {"READY"})


@pytest.mark.sweep
@pytest.mark.only_on("sqlite")
def test_the_commands_of_the_two_units_end_with_one_line(tmp_path):
    with closing(sqlite3.connect(tmp_path / "test.sqlite3")) as database, database:
        database.execute("CREATE TABLE django_migrations (id integer, app text, name text, applied datetime)")
    environment = os.environ | {"VAR_DIR": str(tmp_path), "DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"}
    for call in (gunicorn(free_port()), ["manage.py", "db_worker"]):
        done = run(*call, environment=environment)
        assert (done.returncode, done.stderr.count("\n"), "manage migrate" in done.stderr) == (3, 1, True), done.stderr


def test_a_migration_that_a_package_has_dropped_is_nothing_to_refuse():
    MigrationRecorder(connection).record_applied("sessions", "9999_dropped")
    MigrationRecorder(connection).record_applied("import_export", "0001_initial")  # of an earlier release
    call_command("check", databases=["default"])
