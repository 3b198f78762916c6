"""The declaration of a step. The modules `*_steps.py` fill `STEPS`."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from django.utils import timezone

REASON = "誤りのため"
STEPS = {}


@dataclass(frozen=True)
class Step:
    """
    action   its line of the permission table
    table    the attribute of `Rows` among which its row is chosen
    call     (ward, row): the service with all its arguments but the actor
    when     (rows, row): whether it makes sense there, beyond what the permission table says; others are tried too
    asked    (row): what the permission table is asked about
    undo     (row, result): the call that leads back to the lists as they were, or None
    weight   how often it is chosen; the steps forward weigh 4 or more
    after    the goals (`goals.py`) that prepare a row for it, in their order, for a walk that aims at it and finds none
    wishes   the values that such a walk then takes wherever `Ward.one_of` offers them
    """

    name: str
    action: str
    table: str
    call: Callable
    when: Callable = lambda rows, row: True
    asked: Callable = lambda row: row
    undo: Callable | None = None
    weight: float = 1
    after: Sequence[str] = ()
    wishes: Sequence = ()


def step(table, *, name="", action="", **options):
    """Declare the decorated function as the `call` of a step of its name."""

    def declare(call):
        own = name or call.__name__
        STEPS[own] = Step(own, action or own, table, call, **options)
        return call

    return declare


def plain(service, table, *, name="", reason=True, dated=False, **options):
    """Declare a service that takes its row, and at most a reason and today as `on`."""
    given = {"reason": REASON} if reason else {}

    def call(ward, row):
        day = {"on": timezone.localdate()} if dated else {}
        return partial(service, row, **given, **day)

    step(table, name=name or service.__name__, **options)(call)


def by(service, row=lambda row, result: row, **values):
    """An `undo`: this service with a reason, on the step's row unless another is named."""
    return lambda taken, result: partial(service, row(taken, result), reason=REASON, **values)


def result(row, result):
    return result
