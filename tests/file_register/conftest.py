"""What the tests of 個人情報ファイル share."""

import pytest

from nerima_core.history.write_context import SYSTEM
from tests.registry.conftest import department, sign_in
from tests.seeds import seed_layouts

__all__ = ["department", "sign_in"]


@pytest.fixture
def layouts(db: None) -> None:
    """The layouts that the sheets print in."""
    seed_layouts(SYSTEM)
