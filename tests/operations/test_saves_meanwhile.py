"""On SQLite a save does not wait for a backup, a full export or a verification, which only WAL mode allows."""

import sqlite3
from contextlib import closing
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import connection

from nerima_core.history.casekeys import CaseKey
from nerima_privacy.operations.backups import databases
from tests.organization.factories import DepartmentFactory

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("sqlite")]


@pytest.fixture
def save():
    """Writes a row through a connection that would fail at once if it had to wait."""
    DepartmentFactory()
    with closing(sqlite3.connect(connection.settings_dict["NAME"], isolation_level=None, timeout=0)) as other:
        other.execute("PRAGMA synchronous = OFF")
        yield lambda: other.execute("INSERT INTO history_casekey (secret) VALUES (x'00')")


@pytest.mark.parametrize("command", ["export_all", "verify_history"])
def test_a_save_succeeds_between_any_two_reads_of_a_command(save, command, tmp_path):
    def save_after(execute, sql, *arguments):
        result = execute(sql, *arguments)
        if "historical" in sql:
            save()
        return result

    arguments = [tmp_path / "all.zip"] if command == "export_all" else []
    with connection.execute_wrapper(save_after):
        call_command(command, *arguments, stdout=StringIO())
    assert CaseKey.objects.count() > 1


def test_a_save_succeeds_while_a_backup_holds_its_snapshot(save, tmp_path, monkeypatch):
    copy = databases._copy

    def save_first(source, target):
        source.execute("BEGIN")
        source.execute("SELECT count(*) FROM history_casekey").fetchall()
        save()
        copy(source, target)

    monkeypatch.setattr(databases, "_copy", save_first)
    databases.copy_to(tmp_path / "copy")
    with closing(sqlite3.connect(tmp_path / "copy")) as backup:
        assert (backup.execute("SELECT count(*) FROM history_casekey").fetchone(), CaseKey.objects.count()) == ((0,), 1)
