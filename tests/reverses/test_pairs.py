"""A reverse leads back to what users saw before the step."""

from dataclasses import replace
from importlib import import_module
from pkgutil import iter_modules

import pytest

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.permissions import RULES
from tests.reverses import tables
from tests.reverses.not_run import NOT_RUN
from tests.reverses.running import faults_of
from tests.reverses.snapshots import Observer
from tests.reverses.ward import WATCHERS, build_ward
from tests.wards import standing

SUBJECTS = [module.name for module in iter_modules(tables.__path__)]


def pairs_of(subject):
    return import_module(f"{tables.__name__}.{subject}").PAIRS


@pytest.fixture(scope="module")
def run(django_db_setup, django_db_blocker):
    with standing(build_ward, django_db_blocker) as ward, pytest.MonkeyPatch.context() as patched:
        # A kept result makes no query, so the observer would not learn which tables it follows from.
        patched.setattr(ResultCache, "get", lambda memo, key, compute, trail=None: compute())
        observer = Observer({who: getattr(ward, who) for who in WATCHERS})
        yield lambda pairs: faults_of(pairs, ward, observer)


@pytest.mark.sweep
@pytest.mark.django_db
@pytest.mark.parametrize("subject", SUBJECTS)
def test_each_reverse_leads_back(run, subject):
    if faults := run(pairs_of(subject)):
        pytest.fail("\n".join(faults), pytrace=False)


def test_every_reversible_rule_is_run_or_listed_with_a_reason():
    covered = {action for subject in SUBJECTS for pair in pairs_of(subject) for action in pair.covers}
    reversible = {action for action, rule in RULES.items() if rule.reverse}
    assert sorted(reversible - covered) == sorted(action for action, reason in NOT_RUN.items() if reason)


@pytest.mark.sweep
@pytest.mark.django_db
def test_a_pair_that_does_nothing_or_leaves_something_fails(run):
    pair = next(one for one in pairs_of("registers") if one.action == "register_activity")
    idle = replace(pair, step=lambda w: None, undo=lambda w: None)
    unreversed = replace(idle, step=lambda w: getattr(w, "result", None) or pair.step(w), stays={"Proposal*": "none"})
    faults = "\n".join(run([idle, unreversed]))
    expected = [
        "the trail has [], not register_activity",
        "the step changed nothing",
        "the trail has [], not undo_activity_registration",
        "ActivityVersion.status: 'submitted' -> 'registered'",
        "list activity_list gained",
        "of office lost",
        "public activities gained",
        "count movements gained",
        "'Proposal*' has no reason or matches nothing",
    ]
    assert [words for words in expected if words not in faults] == [], faults
