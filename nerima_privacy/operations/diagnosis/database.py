"""Checks of the database. All except `check_operation` also work on the tables of an earlier release."""

import sqlite3
from collections.abc import Iterator

from django.conf import settings
from django.db import Error, connection
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from nerima_core.common import municipality, schema_version
from nerima_core.common.system_packages import install_hint
from nerima_core.history import keys
from nerima_core.notices.life import signs
from nerima_privacy.operations.backups import clients
from nerima_privacy.operations.backups.errors import OtherClient
from nerima_privacy.operations.diagnosis.findings import Finding, first_line, warning
from nerima_privacy.operations.diagnosis.machine import check_recipient, is_production
from nerima_privacy.operations.health import problems
from nerima_privacy.operations.health.parts import parts

_REMEDIES = {
    "pg_hba.conf": "pg_hba.conf に、この利用者とデータベースの行を追加し、PostgreSQL を再読込みしてください。",
    "Peer authentication": "サービスの利用者として実行してください（nerima-privacy as-service）。",
    "password": "DATABASE_URL のパスワードを確認してください。",
    "does not exist": "createuser と createdb で、DATABASE_URL の利用者とデータベースを作成してください。",
}
# https://sqlite.org/wal.html#walresetbug: the release that fixes the bug, and the backports per release series.
_WAL_RESET_FIXED = (3, 51, 3)
_WAL_RESET_BACKPORTS = {(3, 44): (3, 44, 6), (3, 50): (3, 50, 7)}


def check_connection() -> Iterator[Finding]:
    """Check that the database accepts a connection. This bypasses the pool, which would report only a timeout."""
    driver = connection.Database  # type: ignore[attr-defined]
    try:
        driver.connect(**connection.get_connection_params()).close()
        connection.introspection.table_names()
    except (Error, driver.Error) as error:
        usual = "DATABASE_URL と VAR_DIR、データベースの起動（pg_lsclusters）を確認してください。"
        remedy = next((advice for said, advice in _REMEDIES.items() if said in str(error)), usual)
        yield Finding(f"データベースに接続できません（{first_line(error)}）。{remedy}")


def check_tables(*, will_migrate: bool = False) -> Iterator[Finding]:
    """Check the database's encoding, and that its tables exist and match this release.

    With `will_migrate`, the tables of an earlier release are accepted.
    """
    if refusals := schema_version.startup_errors(will_migrate=True, will_upgrade=will_migrate):
        yield from map(Finding, refusals)
    elif not has_tables():
        yield Finding(
            "データベースが空です。DATABASE_URL と VAR_DIR を確認してください。初回は、起動すると作成されます。"
        )
    elif not (will_migrate or schema_version.is_migrated()):
        yield Finding(f"データベースが以前の版のままです。{settings.MANAGE_COMMAND} upgrade を実行してください。")


def has_tables() -> bool:
    """Return whether the database was ever migrated."""
    return MigrationRecorder(connection).has_table()


def check_roles(*, will_migrate: bool = False) -> Iterator[Finding]:
    """Check that the PostgreSQL role in DATABASE_URL has the privileges that it needs, and is not a superuser."""
    if connection.vendor != "postgresql":
        return
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT current_user, current_setting('is_superuser') = 'on', has_schema_privilege('public', 'CREATE'),"
            " count(*) FILTER (WHERE NOT pg_has_role(relowner, 'USAGE')),"
            " count(*) FILTER (WHERE NOT (has_table_privilege(oid, 'SELECT') AND has_table_privilege(oid, 'INSERT')))"
            " FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace"
        )
        role, is_superuser, may_create, foreign, closed = cursor.fetchone()
    if is_superuser:
        yield warning(
            f"{role} はスーパーユーザーです。createuser で専用の利用者を作成し、DATABASE_URL に指定してください。"
        )
    if closed:
        yield Finding(
            f"{role} が読み書きできない表が{closed}個あります。docs/configure.md の GRANT を実行してください。"
        )
    elif (will_migrate or not has_tables()) and (foreign or not may_create):
        yield Finding(f"{role} は表を変更できません。表の所有者を DATABASE_URL に指定して実行してください。")


def check_clients() -> Iterator[Finding]:
    """Check that the programs to make, restore and rehearse a backup are installed in the PostgreSQL
    server's version.
    """
    if connection.vendor != "postgresql":
        return
    try:
        clients.matching_server_version("pg_dump")
        clients.matching_server_version("pg_restore")
    except OtherClient as missing:
        yield Finding(str(missing))
    version = clients.server_version()
    if not (clients.VERSIONS / f"{version}/bin/initdb").exists():
        hint = install_hint([f"postgresql-{version}"])
        yield warning(f"バックアップの試験的な復元（--rehearse）ができません。{hint}")


def check_sqlite() -> Iterator[Finding]:
    """Report an error if production uses an SQLite version with the WAL-reset bug.

    This can happen only on a processor for which pysqlite3 has no wheel.
    """
    version = sqlite3.sqlite_version_info
    is_mended = version >= _WAL_RESET_BACKPORTS.get(version[:2], _WAL_RESET_FIXED)
    if connection.vendor == "sqlite" and is_production() and not is_mended:
        yield Finding(
            f"SQLite {'.'.join(map(str, version))} には、データベースが破損する不具合があります（WAL-reset bug）。"
            "これまでの版の move_database で PostgreSQL へ移すか、OS の SQLite を 3.51.3 以降に更新してください。"
        )


def check_keys() -> Iterator[Finding]:
    """Check that the encryption and signing keys are well-formed and belong to this database."""
    try:
        yield from map(Finding, keys.problems())
        yield from map(warning, keys.warnings())
    except ValueError:
        names = "、".join(map(str, settings.KEY_FILES.values())) or "HISTORY_KEY、CASE_KEYS"
        yield Finding(f"鍵の形式でない値があります（{names}）。控えと照合し、元の値に戻してください。")


def check_stopped() -> Iterator[Finding]:
    """Report an error if the service's worker is still running before an upgrade.

    Data saved after the backup would be lost in a rollback, and the old program would run on the new tables.
    """
    if MigrationRecorder.Migration.objects.annotate(lives=signs().any_worker()).values_list("lives", flat=True).first():
        yield Finding("サービスが稼働中です。停止してから（systemctl stop nerima-privacy など）、実行してください。")


def check_operation() -> Iterator[Finding]:
    """Check the worker, file store, backups, trail verification and disk space, as the system state page (稼働状況)
    does.
    """
    yield from (Finding(f"{part.name}：{part.fault}") for part in parts() if part.fault)
    with municipality.cache_scope(reads_on_demand=True):
        found = problems.problems(timezone.now())
    # `parts` already reports the worker
    yield from (Finding(f"{one.fact}{one.remedy}") for one in found if one.code != "worker")
    if settings.BACKUP_KEY:
        yield from check_recipient(settings.BACKUP_KEY)
    elif is_production():
        yield warning("毎晩のバックアップには、BACKUP_KEY に age の公開鍵（age1…）を設定してください。")
