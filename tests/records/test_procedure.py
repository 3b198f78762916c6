"""The registers and the council as one machine (`tests.records.machine`): whatever is tried, all stays in step."""

import os
import time
import traceback
from itertools import count

import pytest

from nerima_core.organization import rules
from tests.records.machine.goals import END_STATES, KINDS_OF_STEP, Tally
from tests.records.machine.walk import Walk

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]
STEPS_OF_A_WALK = 200
CALL_OFFS = ["call_off_start", "call_off_late", "strike_duplicate"]
GOALS = [*END_STATES, *KINDS_OF_STEP]


@pytest.mark.parametrize(
    ("seeds", "steps", "goals"),
    [
        pytest.param([4], 12, [*END_STATES, "register_and_publish", *CALL_OFFS], id="end-states"),
        pytest.param([2, 3], 120, GOALS, id="kinds-of-step", marks=pytest.mark.sweep),
    ],
)
def test_whatever_is_tried_in_whatever_order_file_sheets_validity_and_trail_stay_in_step(seeds, steps, goals):
    tally = Tally()
    for seed in seeds:
        Walk(seed, tally).run(steps, goals)
    print(tally)
    tally.require(goals)


@pytest.mark.sweep
def test_the_machine_fails_when_its_services_refuse_everything(monkeypatch):
    def refuse(actor, action, row=None):
        raise rules.NotPermitted(action)

    tally = Tally()
    with Walk(4, tally).prepared() as walk:
        monkeypatch.setattr(rules, "require", refuse)
        monkeypatch.setattr(rules, "require_action", refuse)
        walk.catch_up(END_STATES, tries=1)
    assert tally.refused
    for goal in GOALS:
        with pytest.raises(AssertionError, match=f"never got to: {goal}"):
            tally.require([goal])


if "MACHINE_MINUTES" in os.environ:

    def test_a_long_run():
        """Seed after seed, at least one, going on after a failure; Ctrl+C ends it early."""
        ends = time.monotonic() + 60 * float(os.environ["MACHINE_MINUTES"])
        tally, failed = Tally(), []
        for seed in count(int(os.environ.get("MACHINE_SEED", 100))):
            try:
                Walk(seed, tally).run(STEPS_OF_A_WALK)
            except KeyboardInterrupt:
                break
            except Exception:
                failed.append(seed)
                print(traceback.format_exc())
            print(f"seed {seed} {'FAILED' if seed in failed else 'passed'}", flush=True)
            if time.monotonic() > ends:
                break
        print(tally)
        assert not failed
