"""What the tests of the public pages share."""

import pytest

from nerima_core.history.write_context import SYSTEM
from tests.public.factories import ward
from tests.registry.conftest import department
from tests.seeds import seed_layouts

__all__ = ["department"]


@pytest.fixture
def open_ward(db):
    """A ward with the layouts that its sheets print in."""
    seed_layouts(SYSTEM)
    return ward()
