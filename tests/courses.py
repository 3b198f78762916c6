"""A state machine for one case, with a tally of the steps that succeeded and the end states that it reached.

A route is a start and steps in a row: "disclosure decide_request:kind=absent notify_outcome". The routes reach the end
states whatever the seed; random walks branch off from the states on the way and are rolled back. A failure prints
what led to it as a route.

A new step is one method under `@step`. A new end state is a name in `ENDS` and `ends`, and a route.
"""

from collections import Counter
from collections.abc import Callable
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass, field
from inspect import getmembers
from random import Random
from types import SimpleNamespace

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.history.errors import DomainError
from nerima_core.history.signals import rows_written
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from tests.writes import kept_writes

BLIND = 0.2  # the share of a walk's steps that ignore the preconditions, so that the services' guards are tried


@dataclass(frozen=True)
class Step:
    rows: Callable
    when: Callable
    weight: float
    choices: dict


def step(rows=lambda course: [course.case], when=lambda row: True, weight=1, **choices):
    """Declares a method as a step on one of `rows(course)`, best named as its action in the permission table.

    `when(row)` and the states in that table are its precondition. `choices` has the options of each argument: a route
    takes the first unless it names another, a walk any.
    """

    def declare(method):
        method.step = Step(rows, when, weight, choices)
        return method

    return declare


def usually(first, *others):
    """Options of which a walk takes `first` three times in four."""
    return [first] * 3 * len(others) + list(others)


@dataclass
class Tally:
    succeeded: Counter = field(default_factory=Counter)
    refusals: dict = field(default_factory=dict)  # the last one of each kind of step
    reached: set = field(default_factory=set)
    broken_routes: list = field(default_factory=list)

    def require_ends(self, ends):
        missing = sorted(set(ends) - self.reached)
        assert not missing, "\n".join([f"never reached: {missing}", *self.broken_routes])
        assert not self.broken_routes, "\n".join(self.broken_routes)

    def require_steps(self, names):
        missing = {name: self.refusals.get(name, "never offered") for name in names if not self.succeeded[name]}
        assert not missing, f"never succeeded: {missing}"


class Course:
    """A subclass has the steps, and says what must hold after each."""

    ROUTES = ()
    ENDS = ()
    COMMON = {}  # choices that every step has; `prepare` gets them
    MEMORY = {}  # what the invariants remember, as `self.memory`; it is rolled back with the database

    def __init__(self, starts):
        """`starts`: prepared cases by the names with which the routes begin."""
        self.starts, self.tally, self.log = starts, Tally(), []
        self.memory = SimpleNamespace(**deepcopy(self.MEMORY))
        self.steps = {name: one.step for name, one in getmembers(type(self)) if hasattr(one, "step")}

    def read(self, pk):
        """The case as it stands."""
        raise NotImplementedError

    def check(self):
        """What must hold after a step succeeded."""
        raise NotImplementedError

    def ends(self):
        """The end states in which the case is."""
        raise NotImplementedError

    def prepare(self):
        """Before each step."""

    def finish(self):
        """At the end of each walk."""

    def run(self, seed, *, walks, length=0, every_step=False):
        """Take every route, and `walks` walks.

        `every_step`: try in each state what has not succeeded yet, and at the end of each route all that is offered.
        """
        stations = {tuple(words[: at + 1]): None for words in map(str.split, self.ROUTES) for at in range(len(words))}
        departures = Counter(Random(seed).choices(sorted(stations), k=walks))

        def visit(station):
            with self.branch():
                if not self.arrive(station):
                    return
                following = [one for one in stations if one[:-1] == station]
                if every_step:
                    self.try_steps(only_new=bool(following))
                for number in range(departures[station]):
                    self.walk(Random(f"{seed} {station} {number}"), length)
                for one in following:
                    visit(one)

        for station in stations:
            if len(station) == 1:
                visit(station)
        return self.tally

    @contextmanager
    def branch(self):
        memory, log = deepcopy(self.memory), list(self.log)
        with transaction.atomic():
            yield
            transaction.set_rollback(True)
        self.memory, self.log = memory, log
        self.case = self.read(self.starts[log[0]].pk) if log else None

    def arrive(self, station):
        """Take the last step of the beginning of a route."""
        if len(station) == 1:
            self.log, self.case = list(station), self.read(self.starts[station[0]].pk)
            return True
        name, _, arguments = station[-1].partition(":")
        if self.take(name, **dict(pair.split("=") for pair in arguments.split(",") if pair)):
            return True
        self.tally.broken_routes.append(f"{' '.join(station)}: {self.tally.refusals.get(name, 'not offered')}")
        return False

    def take(self, name, /, row=None, **given):
        """On the last row that fits and with the first options, unless others are given as text."""
        places = self.places(name) if row is None else [int(row)]
        options = self.COMMON | self.steps[name].choices
        chosen = {key: one[0] for key, one in options.items()}
        chosen |= {key: {str(one): one for one in options[key]}[text] for key, text in given.items()}
        return bool(places) and self.attempt(name, places[-1], chosen)

    def try_steps(self, only_new=True):
        """No seed decides whether a step succeeds; one that needs another before it is found behind that one."""
        for name in self.steps:
            if not (only_new and self.tally.succeeded[name]) and self.places(name):
                with self.branch():
                    if self.take(name):
                        self.try_steps()

    def walk(self, random, length):
        with self.branch():
            for _ in range(length):
                is_blind = random.random() < BLIND
                names = sorted(self.steps, key=lambda name: random.expovariate(self.steps[name].weight))
                name, places = next((name, found) for name in names if (found := self.places(name, is_blind)))
                options = self.COMMON | self.steps[name].choices
                self.attempt(name, random.choice(places), {key: random.choice(one) for key, one in options.items()})
            with self.explained():
                self.finish()

    def places(self, name, is_blind=False):
        """Where among its rows the step is offered. Positions, because primary keys differ from run to run."""
        grant = RULES[name].grants.get(Role.OFFICE) if name in RULES else None
        if not is_blind and grant and grant.states and self.case.status not in grant.states:
            return []
        declared = self.steps[name]
        return [at for at, row in enumerate(declared.rows(self)) if is_blind or declared.when(row)]

    def attempt(self, name, place, chosen):
        """A step succeeds if it writes. A refusal writes nothing, and any other exception is a fault."""
        declared, refusal = self.steps[name], None
        unusual = [f",{key}={one}" for key, one in chosen.items() if one != (self.COMMON | declared.choices)[key][0]]
        with self.explained(entry := f"{name}:row={place}{''.join(unusual)}"):
            row, before = list(declared.rows(self))[place], deepcopy(self.memory)
            self.prepare(**{key: chosen[key] for key in self.COMMON})
            with kept_writes() as kept:
                try:
                    getattr(self, name)(row, **{key: chosen[key] for key in declared.choices})
                except (DomainError, ValidationError) as error:
                    refusal = error
            assert not (refusal and kept), f"refused ({refusal}), yet written: {kept}"
            self.case = self.read(self.case.pk)
            if not kept:
                self.tally.refusals[name], self.memory = str(refusal or "nothing written"), before
                return False
            self.check()
        self.log.append(entry)
        self.tally.succeeded[name] += 1
        self.tally.reached |= self.ends()
        return True

    @contextmanager
    def explained(self, *entry):
        try:
            yield
        except BaseException as error:
            error.add_note(f"route: {' '.join([*self.log, *entry])}")
            raise


@contextmanager
def every_write_refused():
    """In the block, each service refuses as soon as it saves a row."""

    def refuse(sender, **kwargs):
        raise DomainError("この操作はできません。")

    rows_written.connect(refuse)
    try:
        yield
    finally:
        rows_written.disconnect(refuse)
