"""動くのに要るもの: each part without which the application does not do all its work, and what it lacks now."""

from dataclasses import dataclass
from functools import cache

from django.conf import settings
from django.core.files.base import ContentFile
from django.db import DatabaseError
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.common import schema_version
from nerima_core.files.errors import StoreAway
from nerima_core.files.storage import store
from nerima_core.notices.life import signs

PROBE = "health"  # no name of a content


@dataclass(frozen=True)
class Part:
    """部分: its name, and in words what is wrong with it and what to do; no fault, no words."""

    name: str
    fault: str


def parts() -> list[Part]:
    """Each part as it stands; one statement in all."""
    database, worker = _database_and_worker()
    return [
        Part("データベース", database),
        Part("ファイルの保管場所", _storage()),
        Part("一括処理のプログラム", worker),
    ]


def _database_and_worker() -> tuple[str, str]:
    """Of the worker the database tells, too; what it cannot say is no fault of the worker."""
    rows = MigrationRecorder.Migration.objects.annotate(has_worker=signs().any_worker())
    try:
        applied = {(app, name): has_worker for app, name, has_worker in rows.values_list("app", "name", "has_worker")}
    except DatabaseError:
        return "応答がありません。データベースのサーバーと DATABASE_URL を確認してください。", ""
    worker = "" if any(applied.values()) else "停止しています。db_worker のサービスを起動してください。"
    if schema_version.unknown_migrations(applied):
        return "テーブルがプログラムより新しい版です。同じ版のプログラムで、サービスを再起動してください。", worker
    if not _newest_migrations() <= applied.keys():
        return f"テーブルが更新されていません。{settings.MANAGE_COMMAND} migrate を実行してください。", worker
    return "", worker


@cache
def _newest_migrations() -> set[tuple[str, str]]:
    """The last one of each application, which needs all before it."""
    return set(MigrationLoader(None).graph.leaf_nodes())


def _storage() -> str:
    try:
        store().save(PROBE, ContentFile(b"written"))  # a full disk still makes empty files
        store().delete(PROBE)
    except OSError, StoreAway:
        return "書き込めません。VAR_DIR（設定していれば FILES_BUCKET）の空きと権限を確認してください。"
    return ""
