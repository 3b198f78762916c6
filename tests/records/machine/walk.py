"""One walk: steps chosen by a seed or for a goal, and after each the invariants. A seed always takes the same steps."""

from contextlib import contextmanager
from copy import deepcopy
from datetime import time, timedelta
from itertools import product
from random import Random

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.db.models import Model
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.errors import DomainError
from nerima_core.history.verification import verify
from nerima_core.history.write_context import request_id
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from registry.activities.consistency.rules import Inconsistency
from registry.activities.entry_updates.jobs import finish_without_job
from registry.activities.models import ActivityTransfer
from registry.activities.transfers.services import complete_due_transfers
from registry.records.register.services.endings import send_reminders
from tests.ending import end_transaction
from tests.records.machine import invariants, lists, pages, plan_invariants
from tests.records.machine.goals import WAYS, ended
from tests.records.machine.open_cases import open_cases
from tests.records.machine.owners import has_no_staff_yet
from tests.records.machine.start import prepare
from tests.records.machine.steps import STEPS
from tests.records.machine.ward import BEFORE_THE_ACT, OPENS, UNDER_THE_ACT, Ward
from tests.writes import kept_writes, rolled_back

REFUSALS = (DomainError, ValidationError)
NIGHTS, STRAYS, UNDOS = 0.06, 0.07, 0.3  # shares of the steps
REST = 15  # steps for which a refused one is not chosen again
TRIES = 12  # from the prepared start, for a goal that the walk has missed
THEMES = [
    (),
    ("activities", "transfers", "files", "personal_files", "plans"),
    ("records", "uses", "proposals", "plans"),
    ("plans", "plan_changes", "records"),
    ("meetings", "items", "outcomes", "attendances", "minutes"),
]


def in_words(value):
    if isinstance(value, Model):
        return f"{type(value).__name__}#{value.pk}"
    if isinstance(value, Inconsistency):
        return f"{value.rule.code} of {in_words(value.row)}"
    if isinstance(value, dict):
        shown = {key: one for key, one in value.items() if one}
        return "{" + ", ".join(f"{in_words(key)}: {in_words(one)}" for key, one in shown.items()) + "}"
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(in_words, value))}]"
    return getattr(value, "code", None) or getattr(value, "__name__", None) or str(value)


@contextmanager
def tried():
    """What the block writes is undone."""
    try:
        with rolled_back():
            yield
    finally:
        connection.last_acts, connection.unlinked = {}, {}


class Walk:
    """It counts in `tally`, which walks may share; `log` has its steps in their order."""

    steps, ways = STEPS, WAYS

    def __init__(self, seed, tally):
        self.seed, self.tally = seed, tally
        self.ward = Ward(BEFORE_THE_ACT if seed % 2 else UNDER_THE_ACT)
        self.log, self.counted, self.can_go_on, self.ended, self.resting = [], None, set(), set(), {}

    def run(self, steps, goals=()):
        """So many steps by chance, and among them an attempt at each goal in turn. Nothing of it stays."""
        with self.prepared():
            self.wander(steps, goals)
            self.catch_up(goals)

    @contextmanager
    def prepared(self):
        """The start, which is the same for all seeds of a ward. Its end states are not counted."""
        end_transaction()  # of the fixtures, whose links shall outlast the walk
        with pytest.MonkeyPatch.context() as patched, tried():
            patched.setattr(timezone, "now", lambda: self.ward.now)
            self.ward.found()
            prepare(self.ward)
            self.ward.look()
            self.ended = ended(self.ward.rows)
            self.check(self.ward.rows)
            yield self

    @contextmanager
    def from_the_start(self, seed):
        """With dice of its own, and undone afterwards. A failure has the steps so far as its note."""
        ward = self.ward
        start = ward.now, ward.rows, self.counted, set(self.can_go_on), self.ended
        ward.random, self.log, self.resting = Random(seed), [], {}
        try:
            with tried():
                self.check(ward.rows)  # rows are read on first use, which must not come after the first step
                yield
        except Exception as fault:
            fault.add_note("\n".join([f"The walk of seed {seed!r} from {ward.first_day}:", *self.log]))
            raise
        ward.now, ward.rows, self.counted, self.can_go_on, self.ended = start

    def wander(self, steps, goals):
        ward = self.ward
        with self.from_the_start(self.seed):
            # Each walk has its own liking, so that rare steps also meet each other.
            theme, kinds = ward.one_of(*THEMES), [self.steps[name] for name in sorted(self.steps)]
            likings = [1 if one.weight >= 4 else ward.one_of(0.3, 1, 1, 3) for one in kinds]
            weights = [one.weight * it * (3 if one.table in theme else 1) for one, it in zip(kinds, likings)]
            left = iter(goals)
            for is_aimed in ward.random.sample([True, False], len(goals) + steps, counts=[len(goals), steps]):
                if not is_aimed:
                    self.go_on(kinds, weights)
                elif not self.tally.has(goal := next(left)):
                    self.aim(goal, newest=True)
            self.end()

    def catch_up(self, goals, tries=TRIES):
        """The dice follow from the goal's name: whether it is reached depends on no seed and on no other step."""
        for goal, turn in product(goals, range(tries)):
            if not self.tally.has(goal):
                with self.from_the_start(f"{goal} {turn}"):
                    self.aim(goal, newest=turn % 3 < 2)

    def aim(self, goal, *, newest, above=()):
        """Take its step; if that fails, the steps that prepare it, and its step again. `newest` keeps to one case."""
        ward, way = self.ward, self.ways[goal]
        step, wishes = self.steps[way.step], ward.wishes

        def attempt():
            chosen = self.choose(step, way.when, newest=newest)
            return chosen and self.take(step, *chosen)

        ward.wishes = [*wishes, *way.wishes, *step.wishes]
        if not attempt() and step.after and step not in above:
            for earlier in step.after:
                self.aim(earlier, newest=newest, above=(*above, step))
            self.resting.clear()
            attempt()
        ward.wishes = wishes

    def go_on(self, kinds, weights):
        if self.ward.chance(NIGHTS):
            self.let_days_pass()
            return
        while True:
            (step,) = self.ward.random.choices(kinds, weights)
            if chosen := self.stray(step) if self.ward.chance(STRAYS / 3) else self.choose(step):
                self.take(step, *chosen)
                return

    def choose(self, step, when=lambda rows, row: True, *, newest=False):
        """A row on which the step makes sense, and somebody whom the permission table allows it."""
        rows, random = self.ward.rows, self.ward.random
        states = [grant.states for grant in rules.RULES[step.action].grants.values()]
        found = [row for row in getattr(rows, step.table) if step.when(rows, row) and when(rows, row)]
        found = [row for row in found if self.resting.get((step.name, in_words(row)), 0) <= len(self.log)]
        people = [one for one in self.ward.people if rules.may(one, step.action)]
        for row in reversed(found) if newest else random.sample(found, len(found)):
            asked = step.asked(row)
            state = getattr(asked, "status", None)
            if state is None or any(one is None or state in one for one in states) or step.action == "return_proposal":
                for actor in random.sample(people, len(people)):
                    if rules.may_on(actor, step.action, asked):
                        return row, actor
        return None

    def stray(self, step):
        """Any row and anybody."""
        found = getattr(self.ward.rows, step.table)
        return found and (self.ward.one_of(*found), self.ward.one_of(*self.ward.people))

    def take(self, step, row, actor):
        """Whether it succeeded: a service that returns without a write has not."""
        before = self.ward.rows
        listed = lists.lines(before) if step.undo and self.ward.chance(UNDOS) else None
        is_allowed, told = rules.may_on(actor, step.action, step.asked(row)), self.last_notice()
        refusal, result, written = self.call(step.call(self.ward, row), actor)
        if refusal:
            self.tally.refused[step.name] += 1
            self.rest(step, row, REST * is_allowed)
            return False
        assert is_allowed, "the permission table does not allow it"
        self.tally.taken[step.name] += bool(written)
        self.check(before)
        listed = None if has_no_staff_yet(result, self.ward.today) else listed
        if listed is not None and lists.lines(self.ward.rows) != listed and (reverse := step.undo(row, result)):
            self.the_reverse_leads_back(reverse, listed, told)
        return bool(written)

    def rest(self, step, row, steps=REST):
        self.resting[step.name, in_words(row)] = len(self.log) + steps

    def call(self, call, actor, *, note=""):
        """(refusal, result, writes), as in a request. Only a refusal for people may stop it, and writes nothing."""
        self.ward.now += timedelta(minutes=0 if note else 1)
        given = ", ".join(map(in_words, [*call.args, call.keywords]))
        self.log.append(f"{self.ward.now:%F %R} {note}{actor.name}: {call.func.__name__}({given})")
        refusal = result = None
        # A service may change the objects that it is given.
        own = [deepcopy(one) if isinstance(one, Model) else one for one in call.args]
        with kept_writes() as written, request_id(f"{len(self.log):032}"):
            try:
                result = call.func(*own, **call.keywords, actor=actor)
            except REFUSALS as error:
                refusal = error
                self.log[-1] += f" refused: {error}"
        assert not (refusal and written), f"refused, but written: {written}"
        return refusal, result, written

    def anybody_takes(self, call, note):
        """Who could; None if it is refused to all."""
        for actor in [self.ward.office, *self.ward.people[:-2]]:
            refusal, *_ = self.call(call, actor, note=note)
            if refusal is None:
                return actor
            if isinstance(refusal, rules.NotPermitted):
                self.log.pop()
        return None

    def the_reverse_leads_back(self, call, listed, told):
        after, middle = self.ward.rows, self.last_notice()
        with tried():
            actor = self.anybody_takes(call, "(on trial) ")
            assert actor, "the reverse is refused to everybody"
            self.tally.taken["(a reverse on trial)"] += 1
            self.ward.look()
            now = lists.lines(self.ward.rows)
            assert now == listed, f"the reverse lost {[*listed - now]} and added {[*now - listed]}"
            if call.func.__name__.startswith(("undo_", "reopen_")):
                notices = Notice.objects.filter(pk__gt=told).exclude(user=actor).values_list("user__name", flat=True)
                assert {*notices.filter(pk__lte=middle)} <= {*notices.filter(pk__gt=middle)}, "not told of the undo"
        self.ward.rows = after

    def last_notice(self):
        return Notice.objects.order_by("-pk").values_list("pk", flat=True).first() or 0

    def let_days_pass(self):
        ward = self.ward
        ward.set_clock(ward.day(1, 1, 1, 1, 7, 7, 35), time(2))
        self.log.append(f"{ward.now:%F %R} the night's chores")
        complete_due_transfers(ward.today)
        finish_without_job(timezone.now())
        send_reminders(ward.today)
        assert not ActivityTransfer.objects.due(ward.today).exists(), Notice.objects.latest("pk").text
        self.tally.taken["(a night)"] += 1
        ward.set_clock(ward.today, OPENS)
        self.check(ward.rows)

    def check(self, before):
        ward = self.ward
        end_transaction()
        ward.look()
        was, self.ended = self.ended, ended(ward.rows)
        self.tally.reached.update(name for name, _ in self.ended - was)
        for holds in invariants.INVARIANTS:
            holds(ward, ward.rows)
        invariants.every_state_follows_from_the_last(before, ward.rows)
        invariants.a_paper_stays_as_it_left_its_department(before, ward.rows)
        plan_invariants.a_plan_that_changes_leaves_the_past_as_it_was(before, ward.rows)
        plan_invariants.after_two_changes_the_last_version_has_both(before, ward.rows)
        if self.counted != (periods := lists.periods(ward.rows)):
            self.counted = periods
            for year in range(fiscal_year.of(ward.first_day), fiscal_year.of(ward.day(45)) + 1):
                lists.the_yearly_counts_equal_the_lists(ward.rows, year)
        self.every_open_case_has_a_step()

    def every_open_case_has_a_step(self):
        """Really taken, and undone; again only when the case or what it depends on has changed."""
        for case, calls in open_cases(self.ward):
            if case not in self.can_go_on:
                logged = len(self.log)
                with tried():
                    assert any(self.anybody_takes(call, "(way out) ") for call in calls), f"no step: {in_words(case)}"
                del self.log[logged:]
                self.can_go_on.add(case)

    def end(self):
        self.can_go_on.clear()
        self.every_open_case_has_a_step()
        for row in [*self.ward.rows.proposals, *self.ward.rows.versions]:
            row.full_clean(validate_constraints=False, validate_unique=False)
        assert not (faults := list(verify())), faults
        pages.the_pages_open_and_list_what_is_in_force(self.ward)
