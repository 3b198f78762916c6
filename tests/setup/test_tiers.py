"""The tiers: no test is lost between them, each follows from what a test needs, and bin/test calls each."""

import os
import re
import shutil
import subprocess
import sys
from textwrap import dedent

import pytest
from django.conf import settings

from tests import tiers
from tests.layers import own_apps
from tests.setup.test_ci import script
from tests.tiers import ENGINES, POSTGRESQL, QUICK, SLOW, SQLITE, SWEEP, marks_of, tier_of

GUARDS = (
    "organization/test_access_matrix.py",
    "organization/test_other_departments.py",
    "organization/test_permission_walk.py",
    "public/test_nothing_secret.py",
    "search/test_every_text.py",
)
# These tests judge what the run has collected, and only the slow tier collects everything.
IN_BOTH_TIERS = pytest.mark.parametrize("tier", [pytest.param(QUICK, marks=pytest.mark.quick), SLOW])


@IN_BOTH_TIERS
def test_the_two_tiers_and_the_sweeps_are_the_whole_collection(request, tier):
    lost = []
    for item in request.config.stash[tiers.COLLECTED]:
        marks, runs = marks_of(item), {engine: tier_of(item, engine) for engine in ENGINES}
        needed = {QUICK, SLOW, SWEEP} if "sweep" in marks and "main_flow" not in marks else {QUICK, SLOW}
        engines = tiers.engines_of(item) if marks & {"both_engines", "only_on"} and "e2e" not in marks else ()
        if not needed & {*runs.values()} or any(runs[engine] not in needed for engine in engines):
            lost.append(item.nodeid)
    assert lost == []


@IN_BOTH_TIERS
def test_ci_runs_every_test_that_guards_access_and_secrets(request, tier):
    guards = {settings.BASE_DIR / "tests" / name for name in GUARDS}
    assert [path for path in guards if not path.exists()] == []
    items = [item for item in request.config.stash[tiers.COLLECTED] if item.path in guards]
    assert [item.nodeid for item in items if tier_of(item, SQLITE) not in {QUICK, SLOW}] == []


@IN_BOTH_TIERS
def test_every_app_has_quick_tests_on_the_database(request, tier):
    """An app is judged when all its files were collected, as they are under `bin/test --slow`."""
    files = {item.path for item in request.config.stash[tiers.COLLECTED]}
    quick_files = {
        item.path
        for item in request.config.stash[tiers.COLLECTED]
        if tiers.asks_the_database(item) and tier_of(item, SQLITE) == QUICK
    }
    for app in {one.label for one in own_apps()} - {"bench"}:  # it has no table, and measures in other processes
        own_files = set((settings.BASE_DIR / "tests" / app).rglob("test_*.py"))
        if own_files and own_files <= files:
            assert own_files & quick_files, app


def test_no_file_that_the_quick_tier_passes_over_has_a_quick_test(request):
    quick_files = {item.path for item in request.config.stash[tiers.COLLECTED] if tier_of(item, SQLITE) == QUICK}
    assert [path for path in quick_files if tiers.is_wholly_slow(path)] == []


def test_the_longest_tests_exist():
    assert [prefix for prefix in tiers.LONGEST if not any(settings.BASE_DIR.glob(f"{prefix}*"))] == []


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


@pytest.mark.sweep
class TestContinuing:
    STAGES = 9

    @pytest.fixture(autouse=True)
    def _checkout(self, calls, tmp_path):
        """In this checkout the type check does what the variable `TYPES` says."""
        self.folder = tmp_path
        script(tmp_path / "bin/check-new-code", '[ "$1" != types ] || eval "$TYPES"')
        (tmp_path / ".gitignore").write_text("/var/\n/calls\n")
        (tmp_path / "views.py").write_text("first")
        self.shell("git init --quiet && git add .")

    def shell(self, command):
        subprocess.run(command, shell=True, cwd=self.folder, check=True)

    def run(self, *arguments, **variables):
        """Return the exit status and the stages that the last lines name as taken over."""
        (self.folder / "calls").write_text("")
        environment = os.environ | {"TYPES": "true"} | variables
        result = subprocess.run([self.folder / "bin/test", *arguments], env=environment, capture_output=True, text=True)
        assert result.stderr == ""
        lines = result.stdout.partition("結果を引き継いだ段階")[2].splitlines()
        return result.returncode, [line.strip() for line in lines[1:]]

    def test_only_the_stage_that_failed_runs_again(self):
        assert self.run("--all", TYPES="exit 7") == (7, [])
        status, taken_over = self.run("--all", TYPES="exit 8")
        assert (status, len(taken_over)) == (8, self.STAGES - 1)
        assert (self.folder / "calls").read_text() == ""
        assert self.run("--all") == (0, taken_over)
        status, all_stages = self.run("--all", TYPES="exit 9")
        assert (status, {*all_stages} - {*taken_over}) == (0, {"型（mypy）"})

    @pytest.mark.parametrize(
        "change",
        ["echo other >views.py", "touch 見本.py", "rm views.py", "mv views.py w.py", "chmod +x views.py"],
    )
    def test_any_change_of_a_file_starts_anew(self, change):
        self.run("--all")
        self.shell(change)
        assert self.run("--all") == (0, [])
        assert len(self.run("--all")[1]) == self.STAGES

    def test_a_new_time_or_staging_is_no_change(self):
        self.shell("touch new.py")
        self.run("--all")
        self.shell("touch --date=2020-01-01 views.py && git add .")
        assert len(self.run("--all")[1]) == self.STAGES

    def test_a_stage_during_which_a_file_changed_does_not_count(self):
        self.run("--all", TYPES="echo other >views.py")
        (self.folder / "views.py").write_text("first")
        assert self.run("--all", TYPES="exit 7")[0] == 7

    def test_a_tier_called_alone_always_runs_and_its_last_result_counts(self):
        self.run("--slow")
        assert self.run("--slow", TYPES="exit 7") == (7, [])
        assert self.run("--all") == (0, ["遅いテスト SQLite", "テスト PostgreSQL"])

    def test_a_part_of_a_stage_does_not_count(self):
        self.run("--all", PYTEST_ADDOPTS="-k wareki")
        script(self.folder / "var/pytest-cache/sqlite/v/cache/lastfailed", "true")
        self.run("--lf")
        assert "--lf" in (self.folder / "calls").read_text()
        assert self.run("--all") == (0, [])

    def test_without_git_nothing_is_taken_over(self):
        shutil.rmtree(self.folder / ".git")
        self.run("--all")
        assert self.run("--all") == (0, [])


EXAMPLES = {
    "test_needs.py": """
        import hypothesis, pytest
        @pytest.fixture
        def playwright(): pass
        @pytest.fixture
        def page(playwright): pass
        def test_function(): pass
        @pytest.mark.django_db
        def test_database(): pass
        def test_browser(page): pass
        @hypothesis.given(hypothesis.strategies.none())
        def test_examples(value): pass
    """,
    "test_markers.py": """
        import pytest
        pytestmark = [pytest.mark.django_db, pytest.mark.quick]
        def test_core(): pass
        @pytest.mark.slow
        def test_exception(): pass
        @pytest.mark.sweep
        def test_everything(): pass
    """,
    "test_rows.py": "import pytest\npytestmark = [pytest.mark.django_db]\ndef test_rows(): pass",
    "test_pdf.py": "def test_pdf():\n    from pikepdf import Pdf",
    "upgrade/test_upgrade.py": "import subprocess\ndef test_restore(): pass",
}


@pytest.fixture
def run_examples(tmp_path):
    """Give a function that runs pytest with the tiers on `EXAMPLES`, and returns its output."""
    (tmp_path / "tests/upgrade").mkdir(parents=True)
    for name in ("__init__.py", "tiers.py"):
        shutil.copy(settings.BASE_DIR / "tests" / name, tmp_path / "tests")
    for name, source in EXAMPLES.items():
        (tmp_path / "tests" / name).write_text(dedent(source))
    (tmp_path / "ward.py").write_text("SECRET_KEY = 'none'; DATABASE_URL = ''")

    def run(*arguments):
        call = [sys.executable, "-m", "pytest", "-v", "-p", "tests.tiers", "-p", "hypothesispytest", *arguments]
        environment = os.environ | {"DJANGO_SETTINGS_MODULE": "ward", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        return subprocess.run(call, cwd=tmp_path, env=environment, capture_output=True, text=True, check=True).stdout

    return run


def passed(output):
    return re.findall(r"::test_(\w+) PASSED", output)


def test_the_tier_follows_from_needs_and_markers_and_the_longest_test_starts_first(run_examples):
    output = run_examples("--tier=quick")
    assert passed(output) == ["core", "function"]
    assert "省いたテストは bin/test --slow で" in output
    assert "7 items / 5 deselected" in output  # the files without a quick test were not even imported
    slow = passed(run_examples("--tier=slow"))
    assert slow == ["restore", "exception", "database", "browser", "examples", "pdf", "rows"]


def test_the_report_counts_each_tier_and_runs_nothing(run_examples, calls):
    assert calls("--tiers", "--write") == [["python", "-m", "pytest", "--tiers", "--write"]]
    output = run_examples("--tiers", "--write", "-rA", "-p", "xdist.plugin", "-n", "2")
    assert "sqlite: quick 2 件、slow 7 件、sweep 1 件" in output
    assert "何も書き換えません" in output
    assert "PASSED" not in output
