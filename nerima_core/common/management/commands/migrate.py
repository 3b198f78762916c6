"""表の更新: Django's `migrate`, but one at a time.

Django reads which migrations are missing and then applies them; a second one beside it would apply them again.
"""

import gc
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from django.core.management.commands import migrate
from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations import Migration
from django.db.models.signals import pre_migrate

from nerima_core.common.initial_schema import create_initial_schema
from nerima_core.common.locks import advisory_lock, file_lock

_SPECIAL_RUNS = ("app_label", "fake", "fake_initial", "plan", "check_unapplied", "prune")
_LOCK = 4_207_135_902  # any number that no other advisory lock of the database has
_COLLECT_EVERY = 5  # migrations; after each one, the search for garbage would take a third of an upgrade's time


class Command(migrate.Command):
    """As the command of that name of Django, in whose place it stands."""

    stealth_options = ("progress",)  # a function that is given a line as each migration begins

    def handle(self, *args: Any, **options: Any) -> None:
        """Wait until nobody else migrates this database, then look what is missing."""
        with _alone(connections[options["database"]]):
            if not any(options[name] for name in _SPECIAL_RUNS):
                created = create_initial_schema(connections[options["database"]])
                if created and options["verbosity"]:
                    self.stdout.write(f"空のデータベースに表を作成しました（マイグレーション {created} 件）。")
            self._progress: Callable[[str], None] | None = options.get("progress")
            pre_migrate.connect(self._note_plan)
            try:
                super().handle(*args, **options)
            finally:
                pre_migrate.disconnect(self._note_plan)

    def _note_plan(self, plan: list[tuple[Migration, bool]], **kwargs: object) -> None:
        self._plan = [migration for migration, _ in plan]

    def migration_progress_callback(self, action: str, migration: Migration | None = None, fake: bool = False) -> None:
        """Report progress, and free the model classes that Django rendered for the migrations before."""
        super().migration_progress_callback(action, migration, fake)
        if action == "apply_start" and migration and not fake:
            number = self._plan.index(migration) + 1
            if number % _COLLECT_EVERY == 0:
                gc.collect()  # they refer to each other, and `manage` looks for cycles too seldom for so many
            if self._progress:
                self._progress(f"{number}/{len(self._plan)} {migration}")


def _alone(database: BaseDatabaseWrapper) -> AbstractContextManager[None]:
    if database.vendor == "postgresql":
        return advisory_lock(database, _LOCK)
    return file_lock(Path(database.settings_dict["NAME"]).parent)
