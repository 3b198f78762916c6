"""Follows a task's button as its owner, until the task is gone."""

import traceback
from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field
from fnmatch import fnmatchcase

import pytest
from django.db.models import Model
from django.utils import timezone

from nerima_core.web.tasks import queries
from tests.ending import end_transaction
from tests.reverses.pairs import Start
from tests.reverses.running import clock
from tests.visiting import Visitor, words_of
from tests.writes import rolled_back


@dataclass(frozen=True)
class Case:
    """
    source   its app and class
    start    makes the task, as a start of `tests.reverses.pairs` does
    owner    the name of a person on `w`
    verb     a glob for the task's verb, where the source has several
    press    globs for the buttons that are not primary ones, in their order; on any other page the primary is pressed
    typed    values by a glob of the fields' names, True for the first choice; a field that is refused gets a likely one
    presses  how many buttons it may take after the task's own
    """

    source: str
    start: Start
    owner: str
    verb: str = "*"
    press: Sequence[str] = ()
    typed: Mapping[str, object] = field(default_factory=dict)
    presses: int = 3

    def __str__(self):
        return f"{self.source} from {self.start.build.__name__}"


def name_of(source):
    return f"{source.app_label}.{type(source).__name__}"


def faults_of(cases, w, depth=0, check=None):
    """What is wrong with `cases`, whose first `depth` starts stand, or what `check` finds. Each start is built once."""
    faults = []
    for case in cases:
        if len(case.start.path) == depth:
            faults += _guarded(str(case), check or _drive, case, w)
    for start in dict.fromkeys(case.start.path[depth] for case in cases if len(case.start.path) > depth):
        later = [case for case in cases if start in case.start.path]
        faults += _guarded(start.build.__name__, _descend, start, later, copy(w), depth, check)
    return faults


def _guarded(name, function, *arguments):
    try:
        with rolled_back():
            return function(*arguments)
    except Exception:
        return [f"{name}: {traceback.format_exc(limit=-4)}"]


def _descend(start, cases, w, depth, check):
    with pytest.MonkeyPatch.context() as patched:
        if start.on:
            patched.setattr(timezone, "now", clock(start.on))
        build(start, w)
        return faults_of(cases, w, depth + 1, check)


def build(start, w):
    """One start, on rows that are read again."""
    vars(w).update({name: _fresh(row) for name, row in vars(w).items() if isinstance(row, Model)})
    start.build(w)
    end_transaction()


def without_memo(memo, key, compute, trail=None):
    """For `Memo.get`: after a rollback the trail gives the same keys again, so a kept result would seem fresh."""
    return compute()


def _fresh(row):
    return type(row)._base_manager.get(pk=row.pk)


def _tasks(case, user):
    sources = [
        one for one in queries.sources_offered_to(_fresh(user), timezone.localdate()) if name_of(one) == case.source
    ]
    return [task for found in queries.find(sources) for task in found.read(found.total) if not task.is_awaited]


def _drive(case, w):
    user = getattr(w, case.owner)
    tasks = _tasks(case, user)
    task = next((one for one in tasks if fnmatchcase(one.verb, case.verb)), None)
    if task is None:
        return [f"{case}: {case.owner} has no such task among {[one.verb for one in tasks]}"]
    visitor, named = Visitor(user), list(case.press)
    page = visitor.open(task.step_url or task.url)
    way = [f"{case}: 「{task.verb}」 is still a task of {case.owner}", f"{task.button} -> {page}"]
    for _ in range(case.presses):
        wanted = [one for one in page.buttons() if named and fnmatchcase(words_of(one), named[0])]
        if page.status != 200 or page.url == "/" or not (buttons := wanted or page.primary()):
            break
        named = named[bool(wanted) :]
        page = visitor.fill_and_press(page, buttons[0], case.typed)
        way.append(f"{words_of(buttons[0])} -> {page}")
        if (task.verb, task.title) not in [(one.verb, one.title) for one in _tasks(case, user)]:
            if page.status == 200 and not named:
                return []
            way[0] = f"{case}: 「{task.verb}」 is gone, but the page fails or {named} was never offered"
            break
    return ["\n    ".join(way)]
