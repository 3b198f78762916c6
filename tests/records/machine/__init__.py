"""A state machine over the services of activities, files, proposals, records and meetings (docs/development.md)."""

import pytest

ASSERTING = ("invariants", "plan_invariants", "lists", "pages", "walk")
pytest.register_assert_rewrite(*(f"{__name__}.{module}" for module in ASSERTING))
