"""数え方: three counts that are never mixed: persons, requests, and what came of them (docs/annual-report.md)."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from disclosures.deadlines.terms import Correction
from disclosures.models import ENDINGS, CountedBy, OutcomeKind


class Decided(NamedTuple):
    """処理の結果 with its day."""

    outcome: str  # OutcomeKind
    on: date


class Case(NamedTuple):
    """請求の一件, as far as the tables count it."""

    kind: str  # RequestKind
    requester: int
    is_resident: bool
    received_on: date
    counts_first_day: bool = False  # of the clock, as its TermPolicy says
    is_open: bool = False
    is_extended: bool = False
    decided: Sequence[Decided] = ()
    corrections: Sequence[Correction] = ()
    pk: int = 0


class Handled(NamedTuple):
    """処理の一件 of 表2 and 表3; without an outcome and days: 処理中."""

    kind: str
    outcome: str | None = None
    days: int = 0
    is_extended: bool = False


class Split(NamedTuple):
    """区民と区民以外."""

    residents: int = 0
    others: int = 0

    @property
    def total(self) -> int:
        """合計."""
        return self.residents + self.others


def requesters(cases: Iterable[Case]) -> Split:
    """請求者数: a person counts once a year, with their first request; `cases` in the order of their receipt."""
    return requests(first_requests(cases))


def first_requests(cases: Iterable[Case]) -> Iterable[Case]:
    """The first request of each person; `cases` in the order of their receipt."""
    first: dict[int, Case] = {}
    for case in cases:
        first.setdefault(case.requester, case)
    return first.values()


def requests(cases: Iterable[Case]) -> Split:
    """請求の件数."""
    found = [case.is_resident for case in cases]
    return Split(sum(found), len(found) - sum(found))


def handled(case: Case, counted_by: str) -> list[Handled]:
    """処理の件数 of a request: one, or one for each decision and one more while something is open (CountedBy).

    A request that is over without any outcome has none: `checks` tells of it.
    """
    pending = [Handled(case.kind)] if case.is_open else []
    if counted_by != CountedBy.REQUEST:
        return [_one(case, *decided) for decided in case.decided] + pending
    if pending or not case.decided:
        return pending
    outcome = as_one({one.outcome for one in case.decided})
    # What took the ward its time is its last decision, not a withdrawal of the rest after it.
    decisions = [one.on for one in case.decided if one.outcome not in ENDINGS]
    return [_one(case, outcome, max(decisions or [one.on for one in case.decided]))]


def _one(case: Case, outcome: str, on: date) -> Handled:
    return Handled(case.kind, outcome, days_taken(case, on), case.is_extended)


# What a request of several outcomes counts as, where none of its data was shown in part.
PRECEDENCE = (
    OutcomeKind.FULL, OutcomeKind.REFUSED, OutcomeKind.EXISTENCE_REFUSED, OutcomeKind.ABSENT,
    OutcomeKind.PARTLY_ACCEPTED, OutcomeKind.ACCEPTED, OutcomeKind.DECLINED, OutcomeKind.DISMISSED,
    OutcomeKind.TRANSFERRED, OutcomeKind.DECEASED, OutcomeKind.WITHDRAWN,
)  # fmt: skip
SHOWN = {OutcomeKind.FULL, OutcomeKind.PARTIAL}
WITHHELD = {OutcomeKind.PARTIAL, OutcomeKind.REFUSED, OutcomeKind.EXISTENCE_REFUSED}


def as_one(outcomes: set[str]) -> str:
    """一件としての結果: 部分開示 where something was shown and something withheld, else the first that there is."""
    if outcomes & SHOWN and outcomes & WITHHELD:
        return OutcomeKind.PARTIAL
    return next(outcome for outcome in PRECEDENCE if outcome in outcomes)


def days_taken(case: Case, on: date) -> int:
    """決定までの日数, counted as its deadline is (disclosures.terms): without the days of 補正 up to then."""
    asked = [one for one in case.corrections if one.asked_on <= on]
    left_out = sum((min(one.corrected_on or on, on) - one.asked_on).days for one in asked)
    return (on - case.received_on).days + case.counts_first_day - left_out
