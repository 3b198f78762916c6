"""Runs the pairs of a table: each start is built once, and each pair is rolled back."""

import traceback
from copy import copy
from datetime import datetime, time
from fnmatch import fnmatchcase
from uuid import uuid4

import pytest
from django.db.models import Model
from django.utils import timezone

from nerima_core.history import chain
from nerima_core.history.write_context import request_id
from tests.ending import end_transaction
from tests.reverses.snapshots import differences


def faults_of(pairs, w, observer, depth=0):
    """What is wrong with `pairs`, whose first `depth` starts are the same and stand."""
    faults = []
    for pair in pairs:
        if len(pair.start.path) == depth:
            try:
                with observer.trial(pair.action):
                    faults += [f"{pair.action}: {fault}" for fault in _run(pair, copy(w), observer)]
            except Exception:
                faults.append(f"{pair.action}: {traceback.format_exc(limit=-6)}")
    for start in dict.fromkeys(pair.start.path[depth] for pair in pairs if len(pair.start.path) > depth):
        own, name = copy(w), start.build.__name__
        try:
            with observer.trial(name), pytest.MonkeyPatch.context() as patched:
                if start.on:
                    patched.setattr(timezone, "now", clock(start.on))
                _call(start.build, own, observer)
                faults += faults_of([pair for pair in pairs if start in pair.start.path], own, observer, depth + 1)
        except Exception:
            faults.append(f"the start {name}: {traceback.format_exc(limit=-6)}")
    return faults


def clock(day):
    ahead = datetime.combine(day, time(9), timezone.get_default_timezone()) - datetime.now().astimezone()
    return lambda: datetime.now().astimezone() + ahead


def _run(pair, w, observer):
    def take(action, call):
        result, logged = _call(call, w, observer)
        if pair.logged_as.get(action, action) not in logged:
            faults.append(f"the trail has {sorted(logged)}, not {action}")
        elif action in pair.logged_as and action in logged:
            faults.append(f"the trail has {action} itself")
        return result

    faults, before = [], observer.snapshot()
    fields_before = dict(observer.fields)
    w.result = take(pair.action, pair.step)
    fields_done, done = dict(observer.fields), pair.goes_both_ways and observer.snapshot()
    if not (changes := differences(fields_before, fields_done)):
        faults.append("the step changed nothing that users see")
    take(pair.reverse, pair.undo)
    if changes and not differences(fields_done, observer.fields):
        faults.append(f"{pair.reverse} changed nothing that users see")
    faults += _undeclared(f"after {pair.reverse}", differences(before, observer.snapshot()), pair.stays, {})
    if pair.goes_both_ways:
        take(pair.action, pair.step)
        faults += _undeclared("taken again", differences(done, observer.snapshot()), pair.stays_again, pair.stays)
    elif pair.stays_again:
        faults.append("it is not taken again")
    return faults


def _undeclared(when, lines, declared, allowed):
    globs = [*declared, *allowed]
    faults = [f"{when}: {line[:400]}" for line in lines if not any(fnmatchcase(line, glob) for glob in globs)]
    for glob, reason in declared.items():
        if not (reason and any(fnmatchcase(line, glob) for line in lines)):
            faults.append(f"{when}: {glob!r} has no reason or matches nothing")
    return faults


def _call(function, w, observer):
    """As a request of its own would. Returns the result, and the actions that the trail has of it."""
    _read_again(w)
    request = uuid4().hex
    with observer.writing() as written, request_id(request):
        result = function(w)
        end_transaction()
    trails = [model for table, model in chain.tables().items() if table in written]
    rows = [model.objects.filter(request_id=request).values_list("action", flat=True) for model in trails]
    return result, {action for actions in rows for action in actions}


def _read_again(w):
    for model in {type(row) for row in vars(w).values() if isinstance(row, Model)}:
        keys = {name: row.pk for name, row in vars(w).items() if type(row) is model}
        rows = model._base_manager.in_bulk(keys.values())
        vars(w).update({name: rows[pk] for name, pk in keys.items()})
