"""A seeded walk that undoes each step it takes, compares what the readers see, and takes the step again."""

from collections import defaultdict
from contextlib import contextmanager
from fnmatch import fnmatchcase
from functools import partial

from nerima_core.organization.models import Role
from registry.records.models import RenewalLine
from tests.ending import end_transaction
from tests.records.machine.owners import has_no_staff_yet
from tests.records.machine.walk import Walk
from tests.reverses.readers import readers
from tests.reverses.snapshots import Observer, differences
from tests.reverses.undo_steps import LEFT_BY, WAYS, steps_by_name

# What tells of the step and its undo, as the trail does. Nothing is deleted, so these rows stay, marked as given up.
TRACES = [
    "list * gained 状態=取下げ *",
    "list access_change_list gained *",
]


class UndoWalk(Walk):
    """`faults` has, for each difference, the walk that led to it. `compared` limits the steps that are undone."""

    steps, ways = steps_by_name, WAYS

    def __init__(self, seed, tally, compared=steps_by_name):
        super().__init__(seed, tally)
        self.compared, self.faults, self.observer = compared, {}, None

    @contextmanager
    def prepared(self):
        with super().prepared():
            ward = self.ward
            staff = {user.name: user for (role, _), user in ward.staff.items() if role == Role.CLERK}
            self.observer = Observer({"office": ward.office, "secretary": ward.secretary, **staff}, readers)
            yield self

    @contextmanager
    def from_the_start(self, seed):
        with self.observer.trial(seed), super().from_the_start(seed):
            yield

    def check(self, before):
        """The invariants have a walk of their own."""
        end_transaction()
        self.ward.look()

    def end(self):
        pass

    def call(self, call, actor, *, note=""):
        with self.observer.writing():
            outcome = super().call(call, actor, note=note)
            self.check(None)
        return outcome

    def let_days_pass(self):
        with self.observer.writing():
            super().let_days_pass()

    def seen(self):
        return {view: rows for view, rows in self.observer.snapshot().items() if isinstance(view[1], int)}

    def take(self, step, row, actor):
        call = step.call(self.ward, row)
        before = self.seen() if step.undo and step.name in self.compared else None
        earlier = call.func in LEFT_BY and {
            "lines": list(RenewalLine.objects.select_related("record")),
            "partners": {partner.pk: partner for partner in self.ward.rows.partners},
        }
        refusal, result, written = self.call(call, actor)
        if refusal:
            self.tally.refused[step.name] += 1
            self.rest(step, row)
            return False
        if earlier:
            self.note(step, LEFT_BY[call.func](call, earlier))
        undo = written and before and not has_no_staff_yet(result, self.ward.today) and step.undo(row, result)
        if undo:
            rows = self.ward.rows
            with self.observer.trial(step.name):
                self.note(step, self.faults_of(call, actor, undo, before))
            self.ward.rows = rows
        self.tally.taken[step.name] += bool(undo or (written and not before))
        return bool(written)

    def faults_of(self, call, actor, undo, before):
        if not self.anybody_takes(undo, "(undo) "):
            yield f"nothing was built on it, but its undo is refused: {self.log[-1].partition(' refused: ')[2]}"
            return
        yield from (f"after the undo: {line}" for line in changed(before, self.seen()))
        if refusal := self.call(with_present_lock(call), actor, note="(again) ")[0]:
            yield f"it cannot be taken again: {refusal}"

    def note(self, step, faults):
        for fault in list(faults):
            self.faults.setdefault(f"{step.name}: {fault[:260]}", list(self.log))

    def report(self):
        """Return each fault, and once the steps that led to it."""
        by_walk = defaultdict(list)
        for fault, log in self.faults.items():
            by_walk[tuple(log)].append(fault)
        parts = [
            [*faults, f"  in the walk of seed {self.seed}:", *(f"    {line[:200]}" for line in log)]
            for log, faults in by_walk.items()
        ]
        return "\n".join(line for part in parts for line in part)


def changed(before, after):
    return [line for line in differences(before, after) if not any(fnmatchcase(line, glob) for glob in TRACES)]


def with_present_lock(call):
    """Return the call as a page that was opened after the undo would make it."""
    if "lock" not in call.keywords:
        return call
    row = call.args[0]
    return partial(call.func, *call.args, **call.keywords | {"lock": type(row).objects.get(pk=row.pk).lock})
