"""Moves a ward from SQLite into an empty PostgreSQL database (データベースの移行).

The source is only read, in a single snapshot. Until the copy is verified, the target contains a marker table. The
server refuses to start on a database with that table, and the next attempt knows that it may empty it.
"""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from django.apps import apps
from django.conf import settings
from django.db import connection, models
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.utils import ConnectionHandler

from nerima_core.common import database_encoding, schema_version
from nerima_core.common.schema_version import UNFINISHED_MOVE
from nerima_core.history import keys
from nerima_core.history.consistent_reads import snapshot
from nerima_core.history.errors import DomainError
from nerima_core.history.links import Link
from nerima_core.search.models import SearchDocument
from oversight.audits.models import IndexedChange

_LOCK = 4_207_135_903  # arbitrary, but must differ from the database's other advisory locks
_DERIVED = (SearchDocument, IndexedChange)
_BATCH = 500
Report = Callable[[str], None]


class MoveRefused(DomainError):
    """Raised when the database move cannot start or finish. The message says what to do."""


def move(url: str, report: Report) -> int:
    """Copy the SQLite database to PostgreSQL at `url`, rebuild the indexes, verify the copy and return the row count.

    Raises MoveRefused, WrongKeys or DatabaseError.
    """
    _require_source()
    with _connected(url) as target:
        _lock_and_empty_target(target)
        report("表を作成しています…")
        _manage(url, "migrate", "--verbosity=0")
        with snapshot():
            last_link = _last_link()
            counts = _copy_all(target, report)
        _require_counts(target, counts)
        _execute(target, "ANALYZE")
        for words, command in (("検索文書", "rebuild_search"), ("変更の索引", "index_changes")):
            report(f"{words}を作成しています…")
            _manage(url, command)
        report("履歴を検証しています…")
        report(_manage(url, "verify_history"))
        if _last_link() != last_link:
            raise MoveRefused("移行中に移行元へ書込みがありました。サーバーを停止してから、もう一度実行してください。")
        _execute(target, "ANALYZE")
        _execute(target, f"DROP TABLE {UNFINISHED_MOVE}")
    return sum(counts.values())


def _require_source() -> None:
    if connection.vendor != "sqlite":
        raise MoveRefused("移行元は SQLite に限ります。DATABASE_URL を外すか、SQLite のファイルを指定してください。")
    if not os.path.exists(connection.settings_dict["NAME"]):
        raise MoveRefused(f"移行元 {connection.settings_dict['NAME']} がありません。VAR_DIR を確認してください。")
    if not schema_version.is_migrated() or schema_version.check(["default"]):
        raise MoveRefused(
            f"移行元の表がこの版と異なります。先に {settings.MANAGE_COMMAND} migrate を実行してください。"
        )
    keys.require_history_key()


@contextmanager
def _connected(url: str) -> Iterator[BaseDatabaseWrapper]:
    from psycopg import ProgrammingError
    from psycopg.conninfo import conninfo_to_dict

    try:
        options = conninfo_to_dict(url) if url.startswith(("postgresql://", "postgres://")) else {}
    except ProgrammingError:
        options = {}
    if "dbname" not in options:
        raise MoveRefused(
            "--to は postgresql://利用者:パスワード@ホスト:ポート/データベース名 の形で指定してください。"
        )
    database = {"ENGINE": "django.db.backends.postgresql", "NAME": options.pop("dbname"), "OPTIONS": options}
    target = ConnectionHandler({"default": {}, "target": database})["target"]
    try:
        yield target
    finally:
        target.close()


def _lock_and_empty_target(target: BaseDatabaseWrapper) -> None:
    """Lock the target database until the connection closes, and leave only the marker table in it.

    Raises MoveRefused if it is already locked, is not UTF8, or has tables that are not from an unfinished move.
    """
    if not _execute(target, "SELECT pg_try_advisory_lock(%s)", _LOCK)[0][0]:
        raise MoveRefused("この移行先への移行が、別に実行されています。その終了を待ってください。")
    if _execute(target, "SHOW server_encoding")[0][0] != "UTF8":
        raise MoveRefused(
            f"移行先の文字コードが UTF8 ではありません。{database_encoding.CREATE} で作成し直してください。"
        )
    tables = set(target.introspection.table_names(include_views=True))
    if not tables:
        _execute(target, f"CREATE TABLE {UNFINISHED_MOVE} ()")
        return
    if UNFINISHED_MOVE not in tables:
        raise MoveRefused("移行先のデータベースが空ではありません。空のデータベースを作成して指定してください。")
    for table in sorted(tables - {UNFINISHED_MOVE}):  # separately, or the server would run out of locks
        _execute(target, f"DROP TABLE IF EXISTS {target.ops.quote_name(table)} CASCADE")
    _execute(target, "DROP FUNCTION IF EXISTS history_purge_keys")


def _copy_all(target: BaseDatabaseWrapper, report: Report) -> dict[str, int]:
    """Copy all but the derived tables to the target, and return a dict from table name to row count.

    The copy is one transaction, because foreign keys are checked at its commit.
    """
    tables = [
        model
        for model in apps.get_models(include_auto_created=True)
        if model._meta.can_migrate(connection) and model not in _DERIVED
    ]
    counts = {model._meta.db_table: models.QuerySet(model).count() for model in tables}
    total, done = sum(counts.values()), 0
    target.set_autocommit(False)
    # `migrate` has filled these tables with ids of its own, which may differ from the source's.
    _execute(target, "DELETE FROM auth_permission; DELETE FROM django_content_type")
    for model in tables:
        if count := counts[model._meta.db_table]:
            _copy(model, target)
            done += count
            report(f"{100 * done // total:3}%　{model._meta.db_table}　{count:,}件")
    _copy_sequences(target, tables)
    target.commit()
    target.set_autocommit(True)
    return counts


def _copy(model: Any, target: BaseDatabaseWrapper) -> None:
    import psycopg

    fields, quote = model._meta.local_concrete_fields, target.ops.quote_name
    rows: Any = models.QuerySet(model).order_by("pk").values_list(*(field.attname for field in fields))
    statement = f"COPY {quote(model._meta.db_table)} ({', '.join(quote(field.column) for field in fields)}) FROM STDIN"
    try:
        with target.cursor() as cursor, cursor.copy(statement) as copy:
            for row in rows.iterator(_BATCH):
                copy.write_row([one.get_db_prep_save(value, target) for one, value in zip(fields, row, strict=True)])
    except psycopg.Error as error:
        reason = str(error).splitlines()[0]  # the next lines quote the row
        raise MoveRefused(f"表 {model._meta.db_table} を複写できません（{reason}）。") from error


def _copy_sequences(target: BaseDatabaseWrapper, tables: list[Any]) -> None:
    """Set the target's primary key sequences to continue from SQLite's.

    A deleted row's id must not be reused, because the audit trail and URLs may still refer to it.
    """
    given = dict(_execute(connection, "SELECT name, seq FROM sqlite_sequence WHERE seq > 0"))
    for model in tables:
        if (table := model._meta.db_table) in given:
            statement = "SELECT setval(pg_get_serial_sequence(%s, %s), %s)"
            _execute(target, statement, target.ops.quote_name(table), model._meta.pk.column, given[table])


def _require_counts(target: BaseDatabaseWrapper, counts: dict[str, int]) -> None:
    for table, count in counts.items():
        [(copied,)] = _execute(target, f"SELECT count(*) FROM {target.ops.quote_name(table)}")  # noqa: S608
        if copied != count:
            raise MoveRefused(f"表 {table} の件数が一致しません（移行元 {count:,}件、移行先 {copied:,}件）。")


def _last_link() -> int | None:
    return Link.objects.order_by("-sequence").values_list("sequence", flat=True).first()


def _execute(database: Any, statement: str, *parameters: object) -> list[Any]:
    with database.cursor() as cursor:
        cursor.execute(statement, parameters or None)
        return cursor.fetchall() if cursor.description else []


def _manage(url: str, *call: str) -> str:
    """Run a management command against the database at `url`, and return the last line of its output.

    It runs in a subprocess, because the application is configured for only one database. Raises MoveRefused if it
    fails.
    """
    command = [sys.executable, str(settings.BASE_DIR / "manage.py"), *call]
    environment = os.environ | {"DATABASE_URL": url}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)  # noqa: S603
    lines = (done.stdout.strip() or done.stderr.strip() or "理由は示されませんでした").splitlines()
    if done.returncode:
        raise MoveRefused(f"移行先での {call[0]} が失敗しました（{lines[-1]}）。原因を除き、もう一度実行してください。")
    return lines[-1]
