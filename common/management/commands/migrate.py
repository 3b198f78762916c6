"""表の更新: Django's `migrate`, but one at a time.

Django reads which migrations are missing and then applies them; a second one beside it would apply them again.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from django.core.management.commands import migrate
from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper

from common.initial_schema import create_initial_schema

_SPECIAL_RUNS = ("app_label", "fake", "fake_initial", "plan", "check_unapplied", "prune")
_LOCK = 4_207_135_902  # any number that no other advisory lock of the database has


class Command(migrate.Command):
    """As the command of that name of Django, in whose place it stands."""

    def handle(self, *args: Any, **options: Any) -> None:
        """Wait until nobody else migrates this database, then look what is missing."""
        with _alone(connections[options["database"]]):
            if not any(options[name] for name in _SPECIAL_RUNS):
                created = create_initial_schema(connections[options["database"]])
                if created and options["verbosity"]:
                    self.stdout.write(f"空のデータベースに表を作成しました（マイグレーション {created} 件）。")
            super().handle(*args, **options)


@contextmanager
def _alone(database: BaseDatabaseWrapper) -> Iterator[None]:
    """The lock ends with the block or with the process, however that ends."""
    if database.vendor == "postgresql":
        with database.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_lock(%s)", [_LOCK])
        try:
            yield
        finally:
            with database.cursor() as cursor:
                cursor.execute("SELECT pg_advisory_unlock(%s)", [_LOCK])
        return
    folder = os.open(Path(database.settings_dict["NAME"]).parent, os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        yield
    finally:
        os.close(folder)
