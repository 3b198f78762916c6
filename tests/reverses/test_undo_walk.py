"""After any steps, a step and its undo leave what the readers saw before, and the step can be taken again."""

import os

import pytest

from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from tests.records.machine.goals import Tally
from tests.reverses.undo_steps import steps_by_name
from tests.reverses.undo_walk import UndoWalk
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
COUNCIL = {"meetings", "items", "outcomes", "attendances", "minutes"}
UNDOABLE = sorted(
    name
    for name, step in steps_by_name.items()
    if step.undo and step.table not in COUNCIL and step.action != "create_meeting"
)
LATE_UNDOS = ["undo_one_renewal", "undo_spread_rename"]
SHORT = ["accept_new_details", "accept_new_partner", *LATE_UNDOS]
PARTS = 3
_rows, _layouts = shared(lambda: bool(seed_layouts(SYSTEM)))


@pytest.fixture(autouse=True)
def uncached(monkeypatch):
    """A kept result makes no query, so the observer would not learn which tables it follows from."""
    monkeypatch.setattr(ResultCache, "get", lambda memo, key, compute, trail=None: compute())


def walk(seed, steps, goals, compared):
    tally = Tally()
    walk = UndoWalk(seed, tally, compared)
    walk.run(steps, goals)
    if walk.faults:
        pytest.fail(walk.report(), pytrace=False)
    tally.require(goals)


def test_an_undo_is_exact_after_a_short_walk():
    walk(4, 4, SHORT, SHORT)


@pytest.mark.sweep
@pytest.mark.parametrize("part", range(PARTS))
def test_every_step_that_has_an_undo_is_undone_and_taken_again(part):
    goals = UNDOABLE[part::PARTS]
    walk(2 * part + 2, 10, goals, goals)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", os.environ.get("UNDO_SEEDS", "11,12").split(","))
def test_an_undo_is_exact_after_a_long_walk(seed):
    walk(int(seed), 80, [], UNDOABLE)
