"""`bin/test --tiers`: measures what each test costs, and names those that are in the wrong tier."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from statistics import fmean
from time import perf_counter
from typing import NamedTuple

import pytest

from tests import tiers

LIMIT = 0.12  # seconds for one case of a test
# A test moves only when it is this many times beyond the limit, so that the list does not change with every run.
MARGIN = 2
HEADING = "# The tests that `bin/test` leaves to `bin/test --slow`. `bin/test --tiers --write` rewrites this list."


class Case(NamedTuple):
    name: str  # without its parameters
    seconds: float  # without the fixtures that it shares
    fixtures: dict[str, float]  # those of its module or class, with the seconds that it spent on making each


def costs_of(cases: Collection[Case]) -> dict[str, float]:
    """Seconds for one case of each test. The cheap tests that use a shared fixture divide its cost among them."""
    own, made, users = defaultdict(list), Counter(), Counter()
    for case in cases:
        own[case.name].append(case.seconds)
        made |= Counter(case.fixtures)
    for case in cases:
        if fmean(own[case.name]) <= LIMIT:
            users.update(case.fixtures.keys())
    return {
        case.name: fmean(own[case.name]) + sum(made[one] / max(users[one], 1) for one in case.fixtures)
        for case in cases
    }


def moves(costs: dict[str, float], slow: Collection[str]) -> tuple[set[str], set[str]]:
    """The tests that belong on the list of slow ones, and those that can leave it."""
    return (
        {name for name, seconds in costs.items() if name not in slow and seconds > LIMIT * MARGIN},
        {name for name, seconds in costs.items() if name in slow and seconds < LIMIT / MARGIN},
    )


def lines_of(names: Iterable[str]) -> list[str]:
    modules = defaultdict(list)
    for module, _, test in sorted(name.partition("::") for name in names):
        modules[module].append(f"  {test}")
    return [HEADING, *(line for module, tests in modules.items() for line in (module, *tests))]


class Stopwatch:
    """The plugin. A report carries its case from the process that ran it to the one that sums up."""

    def __init__(self) -> None:
        self.made: dict[str, float] = {}  # during the present test
        self.shared: set[str] = set()
        self.cases: dict[str, Case] = {}

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef):
        started, inner = perf_counter(), sum(self.made.values())
        try:
            return (yield)
        finally:
            if fixturedef.scope != "function":
                inner = sum(self.made.values()) - inner
                self.made[fixturedef.argname] = perf_counter() - started - inner
            if fixturedef.scope in ("module", "class"):
                self.shared.add(fixturedef.argname)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item):
        report = yield
        if "quick" not in tiers.marks_of(item):
            module = item.nodeid.partition("::")[0]
            report.own_seconds = report.duration - sum(self.made.values())
            report.fixtures = {f"{module} {one}": self.made.get(one, 0) for one in self.shared & {*item.fixturenames}}
        self.made = {}
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        name = tiers.name_of(report.nodeid)
        if hasattr(report, "own_seconds"):
            before = self.cases.get(report.nodeid, Case(name, 0, {}))
            self.cases[report.nodeid] = Case(
                name, before.seconds + report.own_seconds, report.fixtures | before.fixtures
            )

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        if hasattr(config, "workerinput"):  # it has seen only a part of the tests
            return
        if terminalreporter.stats.keys() & {"failed", "error"}:
            terminalreporter.write_line("不合格のテストの時間は比べられません。先に修正してください。")
            return
        costs, slow = costs_of(self.cases.values()), tiers.listed()
        slower, quicker = moves(costs, slow)
        # Only a run of everything can tell that a test is gone.
        is_whole = config.args_source is not pytest.Config.ArgsSource.ARGS and not config.getoption("keyword")
        gone = slow - costs.keys() if is_whole and not config.getoption("markexpr") else set()
        for heading, names in (("slow に移すテスト", slower), ("quick に戻すテスト", quicker)):
            terminalreporter.write_sep("-", f"{heading}: {len(names)} 件")
            for name in sorted(names, key=costs.get, reverse=True):
                terminalreporter.write_line(f"{costs[name]:6.2f}s {name}")
        if gone:
            terminalreporter.write_sep("-", f"一覧から除くテスト（削除、改名など）: {len(gone)} 件")
            terminalreporter.write_line("\n".join(sorted(gone)))
        if config.getoption("write"):
            tiers.SLOW_LIST.write_text("\n".join(lines_of((slow | slower) - quicker - gone)) + "\n")
        elif slower or quicker or gone:
            terminalreporter.write_line("--write を付けると、tests/slow.txt を書き換えます。")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tiers", action="store_true", help="name the tests that are in the wrong tier")
    parser.addoption("--write", action="store_true", help="with --tiers: move them, in tests/slow.txt")


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("tiers"):
        config.pluginmanager.register(Stopwatch())
