"""測定用のデータベースとファイル: made for one run and removed after it; the ward's own data is never opened."""

import shutil
import tempfile
import uuid
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.test import override_settings


@contextmanager
def throw_away_database() -> Iterator[None]:
    """The default connection on an empty database with all tables; it is removed at the end, also after an error.

    SQLite: a file in a temporary folder. PostgreSQL: a database of a new random name in the configured server, for
    which the configured user needs the right to create databases (else DatabaseError).
    """
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        new = f"bench_{uuid.uuid4().hex[:12]}"
        configured = connection.settings_dict["NAME"]
        test_name = connection.settings_dict["TEST"]["NAME"]
        _disconnect()
        template = connection.settings_dict["TEST"].get("TEMPLATE")  # already migrated; PostgreSQL copies it by itself
        if connection.vendor == "sqlite":
            new = str(Path(folder) / f"{new}.sqlite3")
            if template:
                shutil.copyfile(template, new)
        connection.settings_dict["TEST"]["NAME"] = new
        try:
            keepdb = connection.vendor == "sqlite" and bool(template)
            connection.creation.create_test_db(verbosity=0, keepdb=keepdb)
            yield
        finally:
            _disconnect()
            # The name changes only once the new database is there, and only that one is ever removed.
            if connection.settings_dict["NAME"] != configured:
                connection.creation.destroy_test_db(configured, verbosity=0)
            connection.settings_dict["TEST"]["NAME"] = test_name


@contextmanager
def own_files() -> Iterator[None]:
    """What is stored, and what was printed before, in a temporary folder: neither VAR_DIR nor the ward's bucket."""
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        files = {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": f"{folder}/files"}}
        prints = {**settings.CACHES["prints"], "LOCATION": f"{folder}/prints"}
        with (
            override_settings(
                STORAGES={**settings.STORAGES, "files": files},
                CACHES={**settings.CACHES, "prints": prints},
                JOBS_DIR=f"{folder}/jobs",
            ),
            warnings.catch_warnings(),
        ):
            # Static files are only collected for serving, and the bench requests none.
            warnings.filterwarnings("ignore", "No directory at")
            yield


@contextmanager
def words_indexed_afterwards() -> Iterator[None]:
    """Around the writing of many rows: kept up row by row, PostgreSQL's indexes of words take more than the rest."""
    if connection.vendor != "postgresql":
        yield
        return
    with connection.cursor() as cursor:
        cursor.execute("SELECT indexname, indexdef FROM pg_indexes WHERE indexname LIKE 'search%words'")
        indexes = dict(cursor.fetchall())
        cursor.execute(f"DROP INDEX {', '.join(indexes)}")
    yield
    with connection.cursor() as cursor:
        cursor.execute(";".join(indexes.values()))


def settle() -> None:
    """Have PostgreSQL look at what was written, as any server does by itself in time and a throw-away cluster never."""
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("VACUUM ANALYZE")


def _disconnect() -> None:
    """Leave neither connection nor pool: both would go on speaking to the database that was there before."""
    connection.close()
    if hasattr(connection, "close_pool"):
        connection.close_pool()
