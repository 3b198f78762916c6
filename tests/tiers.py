"""Which tier runs a test on which engine: `bin/test` calls pytest with `--tier`, once for each engine."""

from collections.abc import Collection
from pathlib import Path

import pytest
from django.conf import settings

QUICK, SLOW, SWEEP = TIERS = ("quick", "slow", "sweep")
SQLITE, POSTGRESQL = ENGINES = ("sqlite", "postgresql")
SLOW_LIST = Path(__file__).with_name("slow.txt")
ASKS_THE_DATABASE = {"django_db_setup", "live_server"}  # `db` and every fixture with rows ask for the first
COLLECTED = pytest.StashKey[list[pytest.Item]]()  # before anything is left out


def listed() -> set[str]:
    """The tests that are slow. Under each module the list has its functions, indented."""
    names, module = set(), ""
    for line in SLOW_LIST.read_text().splitlines():
        if line.startswith(" "):
            names.add(f"{module}::{line.strip()}")
        elif not line.startswith("#"):
            module = line
    return names


def name_of(nodeid: str) -> str:
    """A test's name without its parameters, as the list has it."""
    return nodeid.partition("[")[0]


def marks_of(item: pytest.Item) -> set[str]:
    return {mark.name for mark in item.iter_markers()}


def engines_of(item: pytest.Item) -> Collection[str]:
    """Where it can show something: on the engine of `only_on`, and without a database on SQLite alone."""
    if marker := item.get_closest_marker("only_on"):
        return marker.args
    asks_the_database = item.get_closest_marker("django_db") or ASKS_THE_DATABASE & {*item.fixturenames}
    return ENGINES if asks_the_database else (SQLITE,)


def tier_of(item: pytest.Item, engine: str, slow: Collection[str]) -> str | None:
    """None where only the other engine runs it."""
    if engine not in engines_of(item):
        return None
    marks = marks_of(item)
    return _on_sqlite(marks, name_of(item.nodeid) in slow) if engine == SQLITE else _on_postgresql(marks)


def _on_sqlite(marks: set[str], is_listed: bool) -> str | None:
    if "quick" in marks:
        return QUICK
    if "sweep" in marks:
        return None if "e2e" in marks else SWEEP
    if "main_flow" in marks:
        return None
    return SLOW if is_listed else QUICK


def _on_postgresql(marks: set[str]) -> str | None:
    if "sweep" in marks:
        return SWEEP if marks & {"both_engines", "only_on", "e2e", "postgresql_sweep"} else None
    if marks & {"both_engines", "only_on", "main_flow"}:
        return SLOW
    return SWEEP if "postgresql_sweep" in marks else None


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", action="append", choices=TIERS, help="only the tests of this tier; may be repeated")


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]):
    """Leave out, rather than skip, what belongs to another tier or cannot show anything on this engine."""
    config.stash[COLLECTED] = [*items]
    yield  # the folders' own hooks add marks
    engine, tiers, slow = POSTGRESQL if settings.DATABASE_URL else SQLITE, config.getoption("tier"), listed()
    kept, left_out = [], []
    for item in items:
        is_wanted = tier_of(item, engine, slow) in tiers if tiers else engine in engines_of(item)
        (kept if is_wanted else left_out).append(item)
    if left_out:
        config.hook.pytest_deselected(items=left_out)
        items[:] = kept
    if tiers == [QUICK]:
        _note_the_rest(config, left_out, slow)


def _note_the_rest(config: pytest.Config, left_out: list[pytest.Item], slow: Collection[str]) -> None:
    """Through the cache, because with several processes the one that reports has collected nothing."""
    in_slow = sum(any(tier_of(item, engine, slow) == SLOW for engine in ENGINES) for item in left_out)
    if getattr(config, "workerinput", {}).get("workerid", "gw0") == "gw0":
        config.cache.set("tiers/left-out", [in_slow, len(left_out) - in_slow])


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    if config.getoption("tier") == [QUICK] and (counts := config.cache.get("tiers/left-out", None)):
        terminalreporter.write_line(
            f"省いたテスト: {sum(counts)} 件。{counts[0]} 件は bin/test --slow で、"
            f"総点検の {counts[1]} 件は bin/test --all で実行します。"
        )
