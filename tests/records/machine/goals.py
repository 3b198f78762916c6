"""What a run must get to: every kind of step, and every end state. And the count of what it got to."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from councils.models import BlockKind, MeetingStatus, MinutesStatus, Result
from registry.filing.states import FilingStatus
from registry.records.states import UNDECIDED, Route, Status
from tests.records.machine import (  # noqa: F401
    company_steps,
    contract_steps,
    meeting_steps,
    move_steps,
    plan_steps,
    proposal_steps,
    register_steps,
    source_steps,
)
from tests.records.machine.meeting_steps import AHEAD
from tests.records.machine.rows import has_effect
from tests.records.machine.steps import STEPS
from tests.records.machine.ward import TODAY

# By the attribute of `Rows`: a field, the product's choices for it, and those in which a row goes on. Any other choice
# is an end state. A walk aims at them in this order, so a meeting gives its results before it is closed.
STATES = {
    "proposals": ("status", Status, UNDECIDED),
    "outcomes": ("result", Result, ()),
    "activities": ("status", FilingStatus, UNDECIDED),
    "files": ("status", FilingStatus, UNDECIDED),
    "meetings": ("status", MeetingStatus, AHEAD),
    "minutes": ("status", MinutesStatus, (MinutesStatus.DRAFT, MinutesStatus.CHECKING)),
}
# End states that no status says.
MARKS = {
    "activities abolished": lambda row: row.abolished_on,
    "personal_files abolished": lambda row: row.abolished_on,
    "records ended": lambda row: row.is_end and has_effect(row),
    "uses without consent": lambda row: row.consent_ends_on,
    "meetings without quorum": lambda row: row.lacked_quorum,
}
END_STATES = [
    *(f"{table} {state}" for table, (_, states, going) in STATES.items() for state in states if state not in going),
    *MARKS,
]


def ended(rows):
    """(end state, row) for all that is in one."""
    found = {(f"{name} {getattr(row, STATES[name][0])}", row) for name in STATES for row in getattr(rows, name)}
    found |= {(name, row) for name, holds in MARKS.items() for row in getattr(rows, name.split()[0]) if holds(row)}
    return {(name, row) for name, row in found if name in END_STATES}


@dataclass(frozen=True)
class Way:
    """The step that leads to a goal, the rows on which it does, and the choices that it needs (`Step.wishes`)."""

    step: str
    when: Callable = lambda rows, row: True
    wishes: tuple = ()


def settles(kind, result):
    return Way("record_outcome", lambda rows, item: item.proposal_id and item.block.kind == kind, (result,))


def gives(result):
    """On an item without a proposal, which can have any result."""
    return Way("record_outcome", lambda rows, item: item.block.kind == BlockKind.OTHER, (result,))


def is_end(rows, proposal):
    return any(one.is_end for one in rows.sheets(proposal))


WAYS = {
    "proposals decided": settles(BlockKind.CONSULTATION, Result.CONDITIONAL),
    "proposals rejected": settles(BlockKind.CONSULTATION, Result.REJECTED),
    "proposals reported": settles(BlockKind.REPORT, Result.REPORTED),
    "proposals notified": Way("accept_proposal", wishes=(Route.NOTIFICATION,)),
    "proposals withdrawn": Way("withdraw_proposal"),
    "proposals migrated": Way("migrate_record"),
    "activities registered": Way("register_activity"),
    "activities withdrawn": Way("withdraw_activity"),
    "activities abolished": Way("abolish_activity"),
    "files registered": Way("register_personal_file"),
    "files withdrawn": Way("withdraw_personal_file"),
    "personal_files abolished": Way("abolish_personal_file"),
    "records ended": Way("accept_proposal", is_end, (Route.NOTIFICATION, Route.REPORT)),
    "uses without consent": Way("withdraw_consent"),
    "meetings closed": Way("close_meeting"),
    "meetings cancelled": Way("cancel_meeting"),
    "meetings without quorum": Way("abandon_meeting", wishes=(TODAY,)),
    "minutes settled": Way("settle_minutes"),
    "minutes published": Way("publish_minutes"),
    **{f"outcomes {result}": gives(result) for result in Result},
    **{name: Way(name) for name in STEPS},
}
# Sorted, because `STEPS` has the order in which its modules happened to be imported.
KINDS_OF_STEP = sorted(STEPS)


@dataclass
class Tally:
    """By name: the steps that wrote something, those that were refused, and the end states into which a step led."""

    taken: Counter = field(default_factory=Counter)
    refused: Counter = field(default_factory=Counter)
    reached: Counter = field(default_factory=Counter)

    def has(self, goal):
        return bool(self.taken[goal] or self.reached[goal])

    def require(self, goals):
        missing = [f"{goal} ({self.refused[goal]} refused)" for goal in goals if not self.has(goal)]
        assert not missing, f"never got to: {', '.join(missing)}"

    def __str__(self):
        steps = sorted({*STEPS, *self.taken})
        lines = [f"{name:32} {self.taken[name]:6} taken {self.refused[name]:6} refused" for name in steps]
        return "\n".join([*lines, *(f"{name:32} {self.reached[name]:6} reached" for name in END_STATES)])
