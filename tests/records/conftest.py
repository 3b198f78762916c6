"""What the tests of the procedure share."""

from collections.abc import Iterator
from copy import copy

import pytest
from django.db import connection
from pytest_django import DjangoDbBlocker

from nerima_core.history.write_context import SYSTEM
from tests.councils import factories as councils
from tests.seeds import seed_layouts
from tests.wards import standing


@pytest.fixture(autouse=True)
def _same_work_waits_for_each_test() -> Iterator[None]:
    """Search documents and links wait for the end of a transaction, and a test's savepoint does not undo that list."""
    acts, unlinked = (
        {key: copy(rows) for key, rows in waiting.items()} for waiting in (connection.last_acts, connection.unlinked)
    )
    yield
    connection.last_acts, connection.unlinked = acts, unlinked


@pytest.fixture
def layouts(db: None) -> None:
    """様式の版, as the ward has them."""
    seed_layouts(SYSTEM)


@pytest.fixture(scope="module")
def module_layouts(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    """The same for all tests of a module; for its `pytestmark`."""
    with standing(lambda: seed_layouts(SYSTEM), django_db_blocker):
        yield


@pytest.fixture
def internal_meeting(db: None) -> None:
    """A ward in which files filed under the Act may go by 諮問."""
    councils.internal_meeting()
