"""The declaration of a step with its reverse, and of the rows from which it starts.

    @start()
    def draft(w):
        w.version = activity_draft(w.department)

    @start(draft)
    def submitted(w):
        filings.submit(w.version, actor=w.clerk)

    PAIRS = [
        Pair(
            "submit_activity",
            draft,
            lambda w: filings.submit(w.version, actor=w.clerk),
            lambda w: filings.send_back(w.version, reason=REASON, actor=w.office),
            stays={"ActivityVersion.return_reason: *": "the department reads what to correct"},
        ),
    ]

`w` has the departments and people of `ward.py`, what the starts have put on it, and as `w.result` what the step last
returned. Its rows are read again before every call. A start is built once for all pairs of its module that begin from
it or from a later one. Use the ward's departments and people: only their tasks are compared, and a new department or
user has every list read again.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date

from nerima_core.organization.permissions import RULES

REASON = "誤りのため"


@dataclass(frozen=True)
class Start:
    build: Callable
    after: Start | None
    on: date | None

    @property
    def path(self):
        return (*self.after.path, self) if self.after else (self,)


def start(after=None, *, on=None):
    """Declare a function that builds on the rows of `after`. With `on`, the clock stands on that day from here on."""
    return lambda build: Start(build, after, on)


@dataclass(frozen=True)
class Pair:
    """
    action       the rule of the step; the table names its reverse
    step, undo   (w): the calls of the services. Where the table names the step as the reverse of its reverse, the step
                 is then taken again, and must lead to what it led to at first
    stays        the differences that are meant to remain after `undo`: a glob for the lines that a failure prints,
                 and the reason. Each must match something
    stays_again  the same after the second step, besides those of `stays`
    logged_as    for a rule that only names a page or a part of another step: the action that the trail has for it
    """

    action: str
    start: Start
    step: Callable
    undo: Callable
    stays: Mapping[str, str] = field(default_factory=dict)
    stays_again: Mapping[str, str] = field(default_factory=dict)
    logged_as: Mapping[str, str] = field(default_factory=dict)

    @property
    def reverse(self):
        return RULES[self.action].reverse

    @property
    def goes_both_ways(self):
        return RULES[self.reverse].reverse == self.action

    @property
    def covers(self):
        """The rules whose reverse it runs."""
        return {self.action, self.reverse} if self.goes_both_ways else {self.action}


def in_turn(*calls):
    """One `undo` of several calls: what went back to its draft takes more than one step to get where it was."""
    return lambda w: [call(w) for call in calls]
