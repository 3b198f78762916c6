"""Provides temporary installations, each with its own process, so that two can be measured in turn.

Such a process imports this module before its environment is set, so no import here may read a setting.
"""

import gc
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack, contextmanager
from multiprocessing import get_context
from pathlib import Path
from uuid import uuid4

import django
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import connection

# Any other variable could lead to the municipality's own bucket, directory or mail server.
_INHERITED = ("PATH", "HOME", "LANG", "LC_", "TMPDIR", "PG", "PYTHON")


class BenchInstallation:
    """A temporary installation for benchmarking, with its keys and files in `folder`.

    Its database is in `folder` too, unless `database` names one in PostgreSQL.
    """

    def __init__(self, folder: Path, database: str) -> None:
        self.folder = folder
        self.database = database
        self.environment = {name: value for name, value in os.environ.items() if name.startswith(_INHERITED)}
        self.environment["DJANGO_SETTINGS_MODULE"] = "nerima_privacy.bench.data_growth.settings"
        self.environment["VAR_DIR"] = str(folder)
        if database:
            # In a libpq URL, the last `dbname` parameter overrides the path.
            separator = "&" if "?" in settings.DATABASE_URL else "?"
            self.environment["DATABASE_URL"] = f"{settings.DATABASE_URL}{separator}dbname={database}"
        self._process: ProcessPoolExecutor | None = None

    def call[**P, T](self, function: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Run a function in the installation's process, which starts with the first call."""
        if self._process is None:
            self._process = ProcessPoolExecutor(1, get_context("spawn"), _set_up, (self.environment,))
        return self._process.submit(function, *args, **kwargs).result()

    def manage(self, *arguments: str) -> None:
        """Run a management command for this installation in a subprocess, as an operator would."""
        command = [sys.executable, str(settings.BASE_DIR / "manage.py"), *arguments]
        subprocess.run(command, env=self.environment, check=True, stdout=subprocess.DEVNULL)  # noqa: S603

    def stop(self) -> None:
        if self._process is not None:
            self._process.shutdown(cancel_futures=True)
            self._process = None


@contextmanager
def installation(copy_of: BenchInstallation | None = None) -> Iterator[BenchInstallation]:
    """Yield an empty installation or a copy of a stopped one, and remove it afterwards."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="bench-")))
        if copy_of:
            shutil.copytree(copy_of.folder, folder, dirs_exist_ok=True)
        database = ""
        if connection.vendor == "postgresql":
            database = f"bench_{uuid4().hex[:12]}"
            template = copy_of.database if copy_of else "template1"
            _execute(f"CREATE DATABASE {database} TEMPLATE {template}")
            stack.callback(_execute, f"DROP DATABASE {database} WITH (FORCE)")
        made = BenchInstallation(folder, database)
        stack.callback(made.stop)
        yield made


def _execute(statement: str) -> None:
    with connection.cursor() as cursor:
        cursor.execute(statement)


def _set_up(environment: dict[str, str]) -> None:
    if settings.configured:
        raise ImproperlyConfigured("An import has loaded the settings, which lead to the municipality's own data.")
    os.environ.clear()
    os.environ.update(environment)
    django.setup()
    # Use the same garbage collector settings as the server's processes.
    gc.freeze()
    gc.set_threshold(10_000)
