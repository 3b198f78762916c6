"""移行ずみの空のデータベース: migrating takes seconds, so it is done once for each state of the migrations."""

import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg
from django.conf import settings

from tests.elsewhere import address_of
from tests.kept import digest, kept
from tests.upgrade.sources import migration_files

PREFIX, UNFINISHED = "migrated_", "migrating"
# Besides the migrations, these files decide what a new database contains.
MAKERS = (
    "requirements.txt",
    "nerima_core/common/initial_schema.py",
    "nerima_core/common/management/commands/migrate.py",
    "nerima_core/history/triggers.py",
)


def template() -> str:
    """What a new test database begins as a copy of: a file on SQLite, a database of the same server on PostgreSQL."""
    state = digest([*(settings.BASE_DIR / name for name in MAKERS), *migration_files()])
    return _database(state) if settings.DATABASE_URL else str(kept("migrated", state, _make_file))


def begin(database: Path) -> None:
    """Put a copy of the migrated file at `database`."""
    shutil.copyfile(template(), database)


@contextmanager
def copy(folder: Path) -> Iterator[str]:
    """The name of this process's test database. SQLite's is a file in `folder`, because threads open it too."""
    if not settings.DATABASE_URL:
        begin(path := folder / "ward.sqlite3")
        yield str(path)
        path.unlink(missing_ok=True)
        return
    name = f"test_ward_{os.environ.get('PYTEST_XDIST_WORKER', 'alone')}"
    with psycopg.connect(settings.DATABASE_URL, autocommit=True) as server:
        server.execute(f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")
        server.execute(f"CREATE DATABASE {name} TEMPLATE {template()}")
        yield name
        server.execute(f"DROP DATABASE {name} WITH (FORCE)")


def _make_file(path: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:
        _migrate(VAR_DIR=folder)
        with closing(sqlite3.connect(Path(folder) / "test.sqlite3")) as made:
            made.execute("VACUUM INTO ?", [str(path)])


def _database(state: str) -> str:
    name = PREFIX + state
    with psycopg.connect(settings.DATABASE_URL, autocommit=True) as server:
        server.execute("SELECT pg_advisory_lock(1)")  # until the connection ends: the other processes of this run wait
        standing = {row[0] for row in server.execute("SELECT datname FROM pg_database")}
        if name not in standing:
            for old in standing:
                if old == UNFINISHED or old.startswith(PREFIX):
                    server.execute(f'DROP DATABASE "{old}"')
            server.execute(f"CREATE DATABASE {UNFINISHED}")
            _migrate(DATABASE_URL=address_of(UNFINISHED))
            server.execute(f"ALTER DATABASE {UNFINISHED} RENAME TO {name}")
    return name


def _migrate(**environment: str) -> None:
    call = [sys.executable, "manage.py", "migrate", "--verbosity=0"]
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"} | environment
    done = subprocess.run(call, cwd=settings.BASE_DIR, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
