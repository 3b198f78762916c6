"""見本の区 for tests: loaded by the services once, then copied row by row; a loading takes seconds, a copy a moment.

What a test asks of the loading itself (refusals, the command) calls `records.demo.demo` and `load_demo`.
"""

import pickle
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from itertools import count
from pathlib import Path
from unittest.mock import patch

import pytest
from django.conf import settings
from django.db import connection, transaction
from django.utils import timezone
from pytest_django import DjangoDbBlocker

from nerima_core.common import municipality
from nerima_privacy.home.demo import loading, reports
from registry.records.demo.demo import DatabaseFilled, database_is_empty, load_ward
from tests import clock, rows
from tests.ending import end_transaction
from tests.kept import digest, kept

_NUMBERS = count()
NOT_THE_WARDS = {"tests", "docs", "var", "bin", "static"}


@transaction.atomic
def copy_ward(name: str) -> None:
    """What `load_ward(name)` does, to every row and stored file. Raises DatabaseFilled."""
    if not database_is_empty():
        raise DatabaseFilled
    made = kept(f"{name}-{connection.vendor}", _state(), partial(_load_and_keep, name))
    if database_is_empty():
        rows.restore(pickle.loads(made.read_bytes()))


def add_samples() -> None:
    """Make the copied ward 練馬区 what `load_demo` gives today. Takes some eight seconds, and keeps an anchor."""
    today = timezone.localdate()
    with transaction.atomic():  # a test's transaction is never committed, and each step reads the chain before it
        loading.load_samples("nerima", today)
        end_transaction()
        reports.issue_last_report(loading.scenario_of("nerima", today))
        end_transaction()
    loading.finish.call("nerima", today.isoformat())


def _load_and_keep(name: str, path: Path) -> None:
    # Every run begins at the same moment, and a later one must find the kept rows in its past.
    behind = datetime.now(UTC) - clock.START + timedelta(hours=1)
    with patch.object(timezone, "now", lambda: datetime.now(UTC) - behind):
        load_ward(name)
        end_transaction()  # a copy that is read before the commit would have a trail without its chain
    path.write_bytes(pickle.dumps(rows.read()))


@cache
def _state() -> str:
    """Of everything that a loading reads, the day among it."""
    folders = [folder for folder in settings.BASE_DIR.iterdir() if folder.is_dir() and folder.name[0] != "."]
    paths = [path for folder in folders if folder.name not in NOT_THE_WARDS for path in folder.rglob("*")]
    files = [path for path in paths if path.is_file() and path.suffix != ".pyc"]
    return digest([settings.BASE_DIR / "requirements.txt", *files], str(clock.DAY))


@contextmanager
def standing[Loaded](load: Callable[[], Loaded], blocker: DjangoDbBlocker) -> Iterator[Loaded]:
    """What `load` writes in one transaction, in which each test of the module has a savepoint of its own.

    For a module-scoped fixture. What commits for real or wants an empty database belongs to another module.
    """
    municipality.remember(municipality.Municipality())  # not that of an earlier test, which was rolled back
    with blocker.unblock(), transaction.atomic():
        yield load()
        transaction.set_rollback(True)


@contextmanager
def standing_ward(name: str, blocker: DjangoDbBlocker) -> Iterator[None]:
    """The demo ward `name`, as `standing` has it."""
    with standing(lambda: copy_ward(name), blocker):
        yield


def shared[Loaded](build: Callable[[], Loaded], scope: str = "module") -> tuple:
    """Two fixtures for costly rows: one builds them once for the module, the other gives each test its own objects.

    `_rows, business = shared(build)`. Every test of the module finds the rows in the database; it may have several,
    which are built in the alphabetical order of their first names.
    Inside a class, `scope="class"` keeps them from the module's other tests.
    """
    name = f"_shared_rows_{next(_NUMBERS)}"

    def rows_of_the_module(django_db_setup, django_db_blocker):
        with standing(build, django_db_blocker) as built:
            yield built

    def own_copy(request, db):
        return deepcopy(request.getfixturevalue(name))

    # A static method, so that a class can hold them too.
    unbound = staticmethod if scope == "class" else lambda function: function
    return (
        pytest.fixture(unbound(rows_of_the_module), scope=scope, autouse=True, name=name),
        pytest.fixture(unbound(own_copy)),
    )
