"""Which tier runs a test on which engine: `bin/test` calls pytest with `--tier`, once for each engine.

A test is slow if it needs the database, a browser, generated examples, another process or a PDF. Any other is quick.
The markers `quick`, `slow` and `sweep` make the exceptions.
"""

import re
from collections import Counter
from collections.abc import Collection
from functools import cache
from pathlib import Path

import pytest
from django.conf import settings

QUICK, SLOW, SWEEP = TIERS = ("quick", "slow", "sweep")
SQLITE, POSTGRESQL = ENGINES = ("sqlite", "postgresql")
ASKS_THE_DATABASE = {"django_db_setup", "live_server"}  # `db` and every fixture with rows ask for the first
# No fixture shows these two needs, so they are read from what the test's file imports.
PROCESS_MODULES = {"subprocess", "multiprocessing", "tests.elsewhere"}
PDF_MODULES = {"pikepdf", "tests.printing.papers", "tests.files.redaction_engine.pages"}
SLOW_MODULE_MARK = re.compile(r"^pytestmark = (\[[^]]*)?pytest\.mark\.(django_db|slow|sweep)\b", re.MULTILINE)
# A single test of these takes minutes. Started late, it would keep one worker busy while the others wait.
LONGEST = (
    "tests/upgrade/test_upgrade",
    "tests/records/test_procedure.py",
    "tests/disclosures/test_course_of_a_request.py",
    "tests/incidents/test_course_of_an_incident.py",
    "tests/bench/test_bench.py",
    "tests/setup/test_bundle.py",
    "tests/faults/test_failover.py",
    "tests/load/test_run.py",
    "tests/operations/test_move_database.py",
    "tests/home/test_every_link.py",
    "tests/web/test_demo_ward_pages.py",
)
COLLECTED = pytest.StashKey[list[pytest.Item]]()  # before anything is left out


def marks_of(item: pytest.Item) -> set[str]:
    return {mark.name for mark in item.iter_markers()}


def asks_the_database(item: pytest.Item) -> bool:
    return bool(item.get_closest_marker("django_db") or ASKS_THE_DATABASE & {*item.fixturenames})


@cache
def _imports_of(path: Path) -> set[str]:
    return set(re.findall(r"^ *(?:from|import) ([\w.]+)", path.read_text(), re.MULTILINE))


def _imports_something_slow(path: Path) -> bool:
    return not _imports_of(path).isdisjoint(PROCESS_MODULES | PDF_MODULES)


def is_wholly_slow(path: Path) -> bool:
    """Return whether the source of a test file shows that none of its tests is quick."""
    source = path.read_text()
    return "mark.quick" not in source and bool(SLOW_MODULE_MARK.search(source) or _imports_something_slow(path))


def _is_slow(item: pytest.Item) -> bool:
    return (
        asks_the_database(item)
        or "playwright" in item.fixturenames
        or "hypothesis" in marks_of(item)
        or _imports_something_slow(item.path)
    )


def engines_of(item: pytest.Item) -> Collection[str]:
    """Where it can show something: on the engine of `only_on`, and without a database on SQLite alone."""
    if marker := item.get_closest_marker("only_on"):
        return marker.args
    return ENGINES if asks_the_database(item) else (SQLITE,)


def tier_of(item: pytest.Item, engine: str) -> str | None:
    """None where only the other engine runs it."""
    if engine not in engines_of(item):
        return None
    return _on_sqlite(item) if engine == SQLITE else _on_postgresql(marks_of(item))


def _on_sqlite(item: pytest.Item) -> str | None:
    marks = marks_of(item)
    # A test's own marker comes before that of its class or module.
    marked_tier = next((mark.name for mark in item.iter_markers() if mark.name in TIERS), None)
    if marked_tier == SWEEP and "e2e" in marks:
        return None
    if "main_flow" in marks:  # CI takes it by keyboard on PostgreSQL
        return SWEEP
    if marked_tier:
        return marked_tier
    return SLOW if _is_slow(item) else QUICK


def _on_postgresql(marks: set[str]) -> str | None:
    if "sweep" in marks:
        return SWEEP if marks & {"both_engines", "only_on", "e2e", "postgresql_sweep"} else None
    if marks & {"both_engines", "only_on", "main_flow"}:
        return SLOW
    return SWEEP if "postgresql_sweep" in marks else None


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", action="append", choices=TIERS, help="only the tests of this tier; may be repeated")
    parser.addoption("--tiers", action="store_true", help="count the tests of each tier, and run none")
    parser.addoption("--write", action="store_true", help="accepted beside --tiers, and without effect")


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config: pytest.Config) -> None:
    if config.getoption("tiers"):
        config.option.collectonly = True
        config.option.verbose = -2  # else pytest lists every test


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Keep the quick tier from importing the files that have no test for it."""
    is_quick_run = config.getoption("tier") == [QUICK] and not config.getoption("tiers")
    if is_quick_run and collection_path.match("test_*.py") and is_wholly_slow(collection_path):
        return True
    return None  # False would override pytest's own reasons


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]):
    """Leave out, rather than skip, what belongs to another tier or cannot show anything on this engine."""
    config.stash[COLLECTED] = [*items]
    yield  # the folders' own hooks add marks
    if config.getoption("tiers"):
        return
    engine = POSTGRESQL if settings.DATABASE_URL else SQLITE
    tiers = config.getoption("tier")
    kept, left_out = [], []
    for item in items:
        is_wanted = tier_of(item, engine) in tiers if tiers else engine in engines_of(item)
        (kept if is_wanted else left_out).append(item)
    if left_out:
        config.hook.pytest_deselected(items=left_out)
    items[:] = sorted(kept, key=_starting_rank)


def _starting_rank(item: pytest.Item) -> int:
    """All tests of a file have one rank, so those that share rows stay together."""
    return next((rank for rank, prefix in enumerate(LONGEST) if item.nodeid.startswith(prefix)), len(LONGEST))


@pytest.hookimpl(wrapper=True)
def pytest_collection_finish(session: pytest.Session):
    """For `--tiers`, the counts follow pytest's own list of the files."""
    yield
    if session.config.getoption("tiers"):
        for engine in ENGINES:
            counts = Counter(tier_of(item, engine) for item in session.items)
            figures = "、".join(f"{tier} {counts[tier]} 件" for tier in TIERS)
            session.config.get_terminal_writer().line(f"{engine}: {figures}")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    if config.getoption("write"):
        terminalreporter.write_line(
            "--write は何も書き換えません。区分は tests/tiers.py の規則とマーカーで決まります。"
        )
    if config.getoption("tier") == [QUICK]:
        terminalreporter.write_line(
            "省いたテストは bin/test --slow で、総点検は bin/test --all で実行します（件数は bin/test --tiers）。"
        )
