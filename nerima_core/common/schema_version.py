"""Checks that the database's migrations match this release, so that a newer database is rejected before any write."""

import pkgutil
from collections.abc import Iterable
from typing import Any

from django.apps import apps
from django.conf import settings
from django.core.checks import Error
from django.db import connections
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.common import database_encoding, upgrade_marker

UNFINISHED_MOVE = "unfinished_database_move"  # the table that marks the target of operations.database_move
REMOVED_APPS = frozenset({"import_export"})  # apps of earlier releases; add each label removed from INSTALLED_APPS


def project_labels() -> set[str]:
    """Return the labels of the project's own apps."""
    return {config.label for config in apps.get_app_configs() if config.name in settings.PROJECT_APPS}


def unknown_migrations(applied: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return the `applied` migrations, as `(app, name)`, that this release does not have, even if their app is unknown.

    Third-party apps are ignored, because a package may drop its own migrations. So are `REMOVED_APPS` and migrations
    that were squashed.
    """
    ignored = ({config.label for config in apps.get_app_configs()} - project_labels()) | REMOVED_APPS
    strange = {key for key in {*applied} - _on_disk() if key[0] not in ignored}
    if strange:  # they may have been squashed
        strange -= {old for new in MigrationLoader(None).disk_migrations.values() for old in new.replaces}
    return sorted(strange)


def is_migrated() -> bool:
    """Return whether every migration of this release has been applied to the database."""
    return _on_disk() <= MigrationRecorder(connections["default"]).applied_migrations().keys()


def startup_errors(*, will_migrate: bool = False, will_upgrade: bool = False) -> list[str]:
    """Return messages on why the web server and the worker must not start with this database, or `[]`.

    The reasons are a non-UTF8 encoding, an unfinished move, unknown migrations, an unfinished upgrade (unless
    `will_upgrade`) and unapplied migrations (unless `will_migrate`). Only the first that applies is reported.
    """
    manage = settings.MANAGE_COMMAND
    if errors := database_encoding.check(["default"]):
        return [f"{error.msg}{error.hint}" for error in errors]
    if UNFINISHED_MOVE in connections["default"].introspection.table_names():
        return [f"データベースの移行が完了していません。移行元で {manage} move_database をもう一度実行してください。"]
    if errors := check(["default"]):
        return [f"{error.msg}{error.hint}" for error in errors]
    if not will_upgrade and (unfinished := upgrade_marker.read()):
        return [str(unfinished)]
    if will_migrate or is_migrated():
        return []
    return [f"データベースの表がないか、更新されていません。接続先を確認し、{manage} migrate を実行してください。"]


def _on_disk() -> set[tuple[str, str]]:
    """Return `(app, name)` for every migration file, judging by file names alone.

    This runs at every start, and importing the migrations would build every field of every table.
    """
    return {
        (config.label, module.name)
        for config in apps.get_app_configs()
        for module in pkgutil.iter_modules([f"{config.path}/migrations"])
    }


def check(databases: Iterable[str] | None = None, **kwargs: Any) -> list[Error]:
    """Return a system check error for each database that has migrations unknown to this release.

    `migrate` runs this first. It catches a copy restored from a later release, or from before the migrations were
    renumbered.
    """
    errors = []
    for alias in databases or []:
        if strange := unknown_migrations(MigrationRecorder(connections[alias]).applied_migrations()):
            app, name = strange[-1]
            errors.append(
                Error(
                    f"このデータベースは、このプログラムにないマイグレーション（{app}.{name} など {len(strange)} 件）で"
                    "作られています。",
                    hint="データベースと同じ版のプログラムを使ってください。見本の区だけのデータベースなら、"
                    "ファイルを削除すると新しく作成されます。",
                    id="common.E001",
                )
            )
    return errors
