"""The tiers: no test is lost between them, bin/test calls each, and a test in the wrong one is named."""

import os
import shutil
import subprocess
import sys

import pytest
from django.conf import settings

from tests import costs, tiers
from tests.costs import LIMIT, MARGIN, Case
from tests.setup.test_ci import script
from tests.tiers import ENGINES, POSTGRESQL, QUICK, SLOW, SQLITE, SWEEP, marks_of, tier_of


@pytest.mark.quick
def test_the_two_tiers_and_the_sweeps_are_the_whole_collection(request):
    """Of what this run has collected, which under `bin/test` is everything."""
    slow, lost = tiers.listed(), []
    for item in request.config.stash[tiers.COLLECTED]:
        marks, runs = marks_of(item), {engine: tier_of(item, engine, slow) for engine in ENGINES}
        needed = {QUICK, SLOW, SWEEP} if "sweep" in marks and "main_flow" not in marks else {QUICK, SLOW}
        engines = tiers.engines_of(item) if marks & {"both_engines", "only_on"} and "e2e" not in marks else ()
        if not needed & {*runs.values()} or any(runs[engine] not in needed for engine in engines):
            lost.append(item.nodeid)
    assert lost == []


@pytest.fixture
def calls(tmp_path):
    """The tiers and checks that bin/test starts with these arguments. Every program that it calls is made here."""
    for name in ("python", "ruff", "lint-imports"):
        script(tmp_path / "var/venv/bin" / name, f'echo "{name} $* $ENGINE" >>{tmp_path}/calls')
    script(tmp_path / "bin/check-new-code", f'echo "check $1" >>{tmp_path}/calls')
    script(tmp_path / "bin/with-postgresql", 'ENGINE=postgresql exec "$@"')
    script(tmp_path / "bin/setup", "true")
    shutil.copy(settings.BASE_DIR / "bin/test", tmp_path / "bin")

    def run(*arguments):
        (tmp_path / "calls").write_text("")
        subprocess.run([tmp_path / "bin/test", *arguments], capture_output=True, check=True)
        return [line.split() for line in (tmp_path / "calls").read_text().splitlines()]

    return run


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ([], [(QUICK, SQLITE)]),
        (["--slow"], [(SLOW, POSTGRESQL), (SLOW, SQLITE)]),
        (["--all"], [(QUICK, SQLITE), (SLOW, POSTGRESQL), (SLOW, SQLITE), (SWEEP, POSTGRESQL), (SWEEP, SQLITE)]),
    ],
)
def test_the_script_runs_each_tier_on_its_engines(calls, arguments, expected):
    started = calls(*arguments)
    runs = [
        (word.removeprefix("--tier="), POSTGRESQL if POSTGRESQL in call else SQLITE)
        for call in started
        for word in call
        if word.startswith("--tier=")
    ]
    assert sorted(runs) == expected
    assert (["lint-imports"] in started) == ((QUICK, SQLITE) in expected)
    assert (["check", "types"] in started) == ((SLOW, SQLITE) in expected)


def test_a_path_selects_from_every_tier(calls):
    assert calls("tests/common", "-k", "wareki") == [["python", "-m", "pytest", "tests/common", "-k", "wareki"]]


def test_a_shared_fixture_is_paid_by_the_cheap_tests_that_use_it():
    cases = [Case("a", 0, {"rows": 2}), Case("b", 0, {"rows": 0}), Case("c", 9, {"rows": 0}), Case("d", 0, {})]
    assert costs.costs_of(cases) == {"a": 1, "b": 1, "c": 10, "d": 0}


def test_a_test_near_the_limit_stays_where_it_is():
    seconds = {"low": LIMIT / MARGIN / 2, "near": LIMIT, "high": LIMIT * MARGIN * 2}
    assert costs.moves(seconds, slow=()) == ({"high"}, set())
    assert costs.moves(seconds, slow=seconds) == (set(), {"low"})


def test_a_new_test_is_quick_until_it_is_measured_and_the_quick_tier_counts_what_it_leaves_out(tmp_path):
    (tmp_path / "tests").mkdir()
    for name in ("__init__.py", "tiers.py", "costs.py"):
        shutil.copy(settings.BASE_DIR / "tests" / name, tmp_path / "tests")
    (tmp_path / "ward.py").write_text("SECRET_KEY = 'none'; DATABASE_URL = ''")
    (tmp_path / "tests/slow.txt").write_text("tests/test_a.py\n  test_cheap\n  test_renamed\n")
    long = f"def test_long():\n    import time; time.sleep({LIMIT * MARGIN * 1.5})\n"
    (tmp_path / "tests/test_a.py").write_text(f"def test_cheap(): pass\n{long}")

    def run(*arguments):
        call = [sys.executable, "-m", "pytest", "-v", "-p", "tests.tiers", "-p", "tests.costs", *arguments]
        own = {"DJANGO_SETTINGS_MODULE": "ward", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        return subprocess.run(call, cwd=tmp_path, env=os.environ | own, capture_output=True, text=True).stdout

    said = run("--tier=quick")
    assert ("test_long PASSED" in said, "test_cheap" in said, "1 件は bin/test --slow" in said) == (True, False, True)
    assert "s tests/test_a.py::test_long\n" in run("--tiers", "--write", "-p", "xdist.plugin", "-n", "2")
    lines = (tmp_path / "tests/slow.txt").read_text().splitlines()
    assert ("  test_long" in lines, "  test_renamed" in lines) == (True, False)
