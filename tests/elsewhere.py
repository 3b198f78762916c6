"""Another machine: an empty folder and, on PostgreSQL, an empty database, with the same program."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import psycopg
from django.conf import settings

# The processes of a run share one server.
DATABASE = f"restored_{os.environ.get('PYTEST_XDIST_WORKER', 'alone')}"


def address_of(name: str) -> str:
    """Of another database on the server of this run."""
    return urlsplit(settings.DATABASE_URL)._replace(path=f"/{name}").geturl()


@contextmanager
def another_machine(folder: Path, template: str = "template1") -> Iterator[dict[str, str]]:
    """Its environment; the database goes in the end, `folder` stays."""
    folder.mkdir()
    place = {"VAR_DIR": str(folder), "DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"}
    if not settings.DATABASE_URL:
        yield place
        return
    with psycopg.connect(settings.DATABASE_URL, autocommit=True) as server:
        server.execute(f"CREATE DATABASE {DATABASE} TEMPLATE {template}")
        try:
            yield place | {"DATABASE_URL": address_of(DATABASE)}
        finally:
            server.execute(f"DROP DATABASE {DATABASE} WITH (FORCE)")


def manage(place: dict[str, str], *call: object) -> tuple[int, str, str]:
    """Exit status, output and complaints of a command there."""
    done = subprocess.run(
        [sys.executable, "manage.py", *map(str, call)],
        cwd=settings.BASE_DIR,
        env=os.environ | place,
        capture_output=True,
        text=True,
        check=False,
    )
    return done.returncode, done.stdout, done.stderr
