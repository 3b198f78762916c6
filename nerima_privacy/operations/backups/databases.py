"""データベースの控え: a consistent copy of the running database, by the engine's own means, and its return."""

import os
import re
import sqlite3
import subprocess
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from django.conf import settings
from django.db import connection

from nerima_core.common import database_encoding
from nerima_core.common.system_packages import PROGRAMS, install_hint
from nerima_core.history.errors import DomainError
from nerima_privacy.operations.backups import clients
from nerima_privacy.operations.backups.errors import Damaged, NotEmpty, ToolFailed


def copy_to(path: Path) -> None:
    """Everything that is committed at one moment; others go on writing. Raises Damaged, OtherClient, ToolFailed."""
    if connection.vendor == "postgresql":
        _run_client(clients.matching_server_version("pg_dump"), "--format=custom", f"--file={path}")
        return
    _copy(sqlite3.connect(f"file:{_file()}?mode=ro", uri=True), sqlite3.connect(path))
    _require_sound(path)


def require_utf8() -> None:
    """Raise DomainError."""
    for error in database_encoding.check([connection.alias]):
        raise DomainError(f"{error.msg}{error.hint}")


def require_empty() -> None:
    """Raise NotEmpty where the database has any table."""
    if connection.introspection.table_names():
        raise NotEmpty("データベース")


def load_from(path: Path) -> None:
    """Make the copy the database; all of it or nothing. Raises Damaged, DomainError, OtherClient, ToolFailed."""
    if connection.vendor == "postgresql":
        _restore(path)
        return
    connection.close()
    _require_sound(path)
    _copy(sqlite3.connect(path), sqlite3.connect(_file()))


def _restore(path: Path) -> None:
    program, version = clients.for_restore(path), clients.server_version()
    connection.close()
    try:
        _run_client(program, "--exit-on-error", "--single-transaction", str(path))
    except ToolFailed as failure:
        # In any language: the number of a file format that it does not know, or a setting that the server does not.
        if re.search(r"\(1\.\d+\)|SET \w+_timeout", failure.said):
            raise DomainError(
                f"このバックアップは、復元先（PostgreSQL {version}）より新しい版の pg_dump で作成されています。"
                "作成に使われた版以降の PostgreSQL に復元してください。"
            ) from failure
        raise


def run(call: Sequence[str], **variables: str) -> str:
    """What a program of the system answers, with these `variables` more. Raises ToolFailed with its words."""
    try:
        done = subprocess.run(call, env=os.environ | variables, capture_output=True, text=True, check=False)  # noqa: S603 (no shell, no typed text)
    except FileNotFoundError:
        hint = f"。{install_hint([PROGRAMS[call[0]]])}" if call[0] in PROGRAMS else ""
        raise ToolFailed(call[0], f"このプログラムがありません{hint}") from None
    if done.returncode:
        raise ToolFailed(call[0], done.stderr or done.stdout)
    return done.stdout


def _copy(source: sqlite3.Connection, target: sqlite3.Connection) -> None:
    """Page by page, whole or not at all."""
    with closing(source), closing(target):
        try:
            source.backup(target)
        except sqlite3.Error as fault:  # a full disk, mostly
            raise ToolFailed("SQLite", str(fault)) from fault


def _file() -> str:
    return str(connection.settings_dict["NAME"])


def _require_sound(path: Path) -> None:
    """SQLite copies pages without reading them, the damaged ones too."""
    with closing(sqlite3.connect(path)) as copy:
        try:
            copy.execute("PRAGMA ignore_check_constraints = ON")  # they call functions that only Django brings
            (found,) = copy.execute("PRAGMA quick_check(1)").fetchone()
        except sqlite3.DatabaseError as fault:
            raise Damaged(str(fault)) from fault
    if found != "ok":
        raise Damaged(found)


def _run_client(program: str, *arguments: str) -> None:
    """One of PostgreSQL's on the database in use; every user of the machine can read its arguments."""
    from psycopg.conninfo import conninfo_to_dict, make_conninfo  # a start on SQLite does without the driver

    place = conninfo_to_dict(settings.DATABASE_URL, dbname=connection.settings_dict["NAME"])
    secret = {"PGPASSWORD": str(place.pop("password"))} if "password" in place else {}
    call = [program, "--no-owner", "--no-privileges", f"--dbname={make_conninfo('', **place)}", *arguments]
    run(call, **secret)
