"""The registers and the council as one machine (`tests.records.machine`): whatever is tried, all stays in step."""

import os
import time
import traceback
from collections import Counter
from itertools import count

import pytest

from tests.records.machine.steps import STEPS
from tests.records.machine.walk import Walk

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]
STEPS_OF_A_WALK = 200


@pytest.mark.parametrize(
    ("seed", "steps"), [(1, 60), *(pytest.param(seed, 170, marks=pytest.mark.sweep) for seed in (2, 3))]
)
def test_whatever_is_tried_in_whatever_order_file_sheets_validity_and_trail_stay_in_step(seed, steps):
    walk = Walk(seed)
    walk.run(steps)
    assert walk.taken.total() > steps / 2


if "MACHINE_MINUTES" in os.environ:

    def test_a_long_run():
        """Seed after seed, at least one, going on after a failure; Ctrl+C ends it early."""
        ends = time.monotonic() + 60 * float(os.environ["MACHINE_MINUTES"])
        taken, refused, failed = Counter(), Counter(), []
        for seed in count(int(os.environ.get("MACHINE_SEED", 100))):
            walk = Walk(seed)
            try:
                walk.run(STEPS_OF_A_WALK)
            except KeyboardInterrupt:
                break
            except Exception:
                failed.append(seed)
                print(traceback.format_exc())
            taken, refused = taken + walk.taken, refused + walk.refused
            outcome = "FAILED" if seed in failed else "passed"
            print(f"seed {seed} {outcome}: {walk.taken.total()} taken, {walk.refused.total()} refused", flush=True)
            if time.monotonic() > ends:
                break
        for name in sorted({*STEPS, *taken}):
            print(f"{name:32} {taken[name]:6} taken {refused[name]:6} refused")
        assert not failed
