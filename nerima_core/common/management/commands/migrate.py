"""Django's `migrate` command with a lock, so that only one runs at a time.

Django first reads which migrations are missing and then applies them, so a concurrent run would apply them twice.
"""

import gc
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from django.apps import apps
from django.core.management.commands import migrate
from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations import Migration
from django.db.models.signals import post_migrate, pre_migrate

from nerima_core.common.initial_schema import InitialSchema, create_initial_schema
from nerima_core.common.locks import advisory_lock, file_lock

_SPECIAL_RUNS = ("app_label", "fake", "fake_initial", "plan", "check_unapplied", "prune")
_LOCK = 4_207_135_902  # arbitrary, but different from every other advisory lock in the database
_COLLECT_EVERY = 5  # migrations; collecting garbage after each one would take a third of an upgrade's time


class Command(migrate.Command):
    """Replaces Django's `migrate`, adding a lock, progress reports and a fast path for an empty database."""

    stealth_options = ("progress",)  # a callback that receives a line of text as each migration begins

    def handle(self, *args: Any, **options: Any) -> None:
        """Wait until no other process is migrating this database, then apply the missing migrations."""
        database = connections[options["database"]]
        with _migration_lock(database):
            if not any(options[name] for name in _SPECIAL_RUNS) and (schema := create_initial_schema(database)):
                if options["verbosity"]:
                    count = len(schema.applied)
                    self.stdout.write(f"空のデータベースに表を作成しました（マイグレーション {count} 件）。")
                if not options["run_syncdb"]:
                    # Django would first replay every migration in memory, only to find that none is missing.
                    self._send_post_migrate(schema, options)
                    return
            self._progress: Callable[[str], None] | None = options.get("progress")
            pre_migrate.connect(self._note_plan)
            try:
                super().handle(*args, **options)
            finally:
                pre_migrate.disconnect(self._note_plan)

    def _send_post_migrate(self, schema: InitialSchema, options: dict[str, Any]) -> None:
        """Send `post_migrate` for each app with models, with the arguments that Django documents for it."""
        for config in apps.get_app_configs():
            if config.models_module is not None:
                post_migrate.send(
                    sender=config,
                    app_config=config,
                    verbosity=options["verbosity"],
                    interactive=options["interactive"],
                    stdout=self.stdout,
                    using=options["database"],
                    plan=[(migration, False) for migration in schema.applied],
                    apps=schema.apps,
                )

    def _note_plan(self, plan: list[tuple[Migration, bool]], **kwargs: object) -> None:
        self._plan = [migration for migration, _ in plan]

    def migration_progress_callback(self, action: str, migration: Migration | None = None, fake: bool = False) -> None:
        """Report progress, and periodically free the model classes that Django rendered for earlier migrations."""
        super().migration_progress_callback(action, migration, fake)
        if action == "apply_start" and migration and not fake:
            number = self._plan.index(migration) + 1
            if number % _COLLECT_EVERY == 0:
                gc.collect()  # the classes form cycles, and `manage` collects those too rarely for so many
            if self._progress:
                self._progress(f"{number}/{len(self._plan)} {migration}")


def _migration_lock(database: BaseDatabaseWrapper) -> AbstractContextManager[None]:
    if database.vendor == "postgresql":
        return advisory_lock(database, _LOCK)
    return file_lock(Path(database.settings_dict["NAME"]).parent)
