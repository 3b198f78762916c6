"""Backups take PostgreSQL's programs of the server's version.

Debian has one version only, so a newer client is a script that gives its number and does nothing else.
"""

import os
import subprocess

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command

from nerima_core.history.errors import DomainError
from nerima_privacy.operations.backups import clients, databases
from nerima_privacy.operations.backups.rehearsing import Rehearsal
from nerima_privacy.operations.diagnosis.database import check_clients
from tests.operations.test_backup import key

__all__ = ["key"]
pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("postgresql")]


@pytest.fixture
def newer(tmp_path, monkeypatch):
    """First on PATH."""
    (tmp_path / "bin").mkdir()
    for name in ("pg_dump", "pg_restore"):
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\necho '{name} (PostgreSQL) 99.1'\n")
        (tmp_path / "bin" / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}:{os.environ['PATH']}")


def test_the_servers_own_version_dumps_and_restores_though_a_newer_one_comes_first(newer, tmp_path):
    databases.copy_to(tmp_path / "copy")
    own = clients.VERSIONS / f"{clients.server_version()}/bin/pg_restore"
    assert clients.for_restore(tmp_path / "copy") == str(own)
    assert "history_casekey" in subprocess.check_output([own, "--list", tmp_path / "copy"], text=True)
    assert list(check_clients()) == []


def test_without_that_version_backup_and_doctor_name_its_package(newer, key, tmp_path, monkeypatch, settings):
    monkeypatch.setattr(clients, "VERSIONS", tmp_path)
    settings.VAR_DIR, settings.LAST_BACKUP = tmp_path, tmp_path / "last-backup"
    version = clients.server_version()
    with pytest.raises(CommandError, match=f"(?s)導入済みの版：99.*postgresql-client-{version}"):
        call_command("backup", tmp_path, to=[key[1]])
    assert (list(tmp_path.glob("ward-*")), settings.LAST_BACKUP.exists()) == ([], False)
    error, warning = check_clients()
    assert (error.is_warning, error.message.split()[-1]) == (False, f"postgresql-client-{version}")
    assert (warning.is_warning, warning.message.split()[-1]) == (True, f"postgresql-{version}")


def test_a_dump_of_a_newer_format_is_refused_in_words(tmp_path):
    (tmp_path / "copy").write_bytes(b"PGDMP\x01\x63\x00" + bytes(100))
    with pytest.raises(DomainError, match="より新しい版の pg_dump"):
        databases.load_from(tmp_path / "copy")


def test_the_rehearsal_takes_no_server_of_another_version(tmp_path, monkeypatch):
    monkeypatch.setattr(clients, "server_version", lambda: 9)
    assert "apt-get install postgresql-9 " in Rehearsal(tmp_path).faults(settings.BASE_DIR / "none")
