"""Whatever is filed, changed, renewed, transferred and ended, the lists that answer questions agree with each other."""

from collections import Counter
from dataclasses import replace
from datetime import timedelta

import pytest

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.grants import own
from registry.records.register_changes.events import Event
from registry.records.register_changes.registers import REGISTERS
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records.machine import answers
from tests.records.machine.goals import KINDS_OF_STEP, Tally, ended
from tests.records.machine.steps import STEPS
from tests.records.machine.walk import TRIES, Walk
from tests.records.machine.ward import TODAY

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]

# What each walk aims at, in an order of its own. A list of goals is taken in turn.
COURSES = [
    ["proposals notified"],
    ["revise_record", "request_approval", "approve_proposal", "proposals notified"],
    ["renew_contracts"],
    ["transfer_activity"],
    ["reorganize"],
    ["records ended"],
    ["correct_record"],
    ["revise_personal_file", "files registered"],
    ["activities abolished"],
]


class AnsweredWalk(Walk):
    """A walk that leaves the machine's own invariants to `test_procedure`, and asks the lists instead."""

    def check(self, before):
        end_transaction()
        self.ward.look()
        was = self.ended
        self.ended = ended(self.ward.rows)
        self.tally.reached.update(name for name, _ in self.ended - was)

    def the_reverse_leads_back(self, call, listed, told):
        pass

    def take_course(self, goals):
        """Try again until the last goal is reached, because a step with random days or people may be refused."""
        before = self.tally.taken[goals[-1]], self.tally.reached[goals[-1]]
        for _ in range(TRIES):
            for goal in goals:
                self.aim(goal, newest=True)
            if before != (self.tally.taken[goals[-1]], self.tally.reached[goals[-1]]):
                return
            self.resting.clear()

    def transfer_with_records(self):
        """Transfer, as of today, an activity whose record then changes hands without a version of its own."""
        ward = self.ward
        step = STEPS["transfer_activity"]

        def has_running_record(rows, version):
            records = [record for record in rows.outsourcings if record.activity_id == version.activity_id]
            return any(record.in_force(rows.today) and record.valid_from < rows.today for record in records)

        ward.wishes = [TODAY]
        assert self.take(step, *self.choose(step, has_running_record))
        ward.wishes = []
        self.let_days_pass()

    def take_courses(self, steps_between, *, asks_after_each):
        ward = self.ward
        kinds = [STEPS[name] for name in KINDS_OF_STEP]
        self.transfer_with_records()
        for course in ward.random.sample(COURSES, len(COURSES)):
            self.take_course(course)
            for _ in range(steps_between):
                self.go_on(kinds, [step.weight for step in kinds])
            self.let_days_pass()
            if asks_after_each:
                self.ask(ward.one_of(*ward.people))

    def ask(self, user, *, sees_whole_entries=True):
        """Check one random day and two periods as this user, and return the kinds of change that they see.

        The counts cannot balance for a user who may open only some versions, and a register's own list shows all.
        """
        ward = self.ward
        reader = answers.Reader(user)
        versions = [version for version in ward.rows.versions if version.valid_from]
        moves = [move.on for move in [*ward.rows.transfers, *ward.rows.successions.values()]]
        days = sorted({*moves, *(day for one in versions for day in (one.valid_from, one.valid_to) if day)})

        def near_an_event():
            return ward.one_of(*days) + timedelta(days=ward.one_of(-1, 0, 0, 1))

        day = near_an_event()
        whole = (days[0], max(days[-1], ward.today))
        period = {"from": whole[0].isoformat(), "to": whole[1].isoformat(), "event": "all"}
        answers.a_cross_table_adds_up_to_its_list(reader, "register_changes", "台帳", "区分", **period)
        if sees_whole_entries:
            answers.the_flows_are_the_rows_of_the_four_lists(reader, day)
            for first, last in (whole, sorted([near_an_event(), near_an_event()])):
                answers.the_changes_lead_from_the_opening_count_to_the_closing_one(reader, first, last)
        changes = answers.no_change_is_of_an_entry_that_the_reader_may_not_open(reader, *whole)
        answers.the_flows_are_the_records_that_the_reader_may_open(reader, day)
        answers.a_cross_table_adds_up_to_its_list(reader, "flow_map", "種類", "所管課名", as_of=day.isoformat())
        return Counter(change.event for change in changes)


@pytest.fixture
def limit_clerks(monkeypatch):
    """All staff may open every accepted entry, so only a stricter table shows whether the lists ask it."""

    def limit():
        for action in (register.view_permission for register in REGISTERS):
            rule = rules.RULES[action]
            monkeypatch.setitem(rules.RULES, action, replace(rule, grants={**rule.grants, Role.CLERK: own()}))
        ResultCache.forget_all()

    yield limit
    ResultCache.forget_all()


def test_the_lists_agree_and_show_nobody_what_they_may_not_open(limit_clerks):
    walk = AnsweredWalk(6, Tally())
    with walk.prepared(), walk.from_the_start(walk.seed):
        ward = walk.ward
        walk.take_courses(0, asks_after_each=False)
        everything = walk.ask(ward.office)
        assert everything.keys() == set(Event)
        limit_clerks()
        own_part = walk.ask(ward.clerk(ward.departments[0].pk), sees_whole_entries=False)
        assert 0 < own_part.total() < everything.total()


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(10, 16))
def test_they_agree_for_every_role_after_each_course_of_a_longer_walk(seed):
    walk = AnsweredWalk(seed, Tally())
    with walk.prepared(), walk.from_the_start(seed):
        walk.take_courses(12, asks_after_each=True)
        for role in (Role.IT, Role.AUDITOR):
            walk.ask(person(role, walk.ward.departments[0]))
