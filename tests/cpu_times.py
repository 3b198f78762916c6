"""A run ends with the CPU time of its dearest test files, so that growth is seen when it happens.

It counts pytest's process and the processes that have ended. A browser or a database server that stays is left out.
"""

import os
from collections import Counter

import pytest


def cpu_seconds():
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


class CpuTimes:
    def __init__(self):
        self.by_file = Counter()
        self.counted_until = 0.0

    def pytest_runtest_logstart(self):
        self.counted_until = cpu_seconds()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self):
        """The report carries the time from a worker to the process that prints it."""
        report = yield
        now = cpu_seconds()
        report.cpu_seconds = now - self.counted_until
        self.counted_until = now
        return report

    def pytest_runtest_logreport(self, report):
        self.by_file[report.nodeid.partition("::")[0]] += getattr(report, "cpu_seconds", 0.0)

    def pytest_terminal_summary(self, terminalreporter):
        terminalreporter.section(f"CPU 時間の多いファイル（全体で {self.by_file.total():.0f} 秒）")
        for file, seconds in self.by_file.most_common(terminalreporter.config.getoption("cpu_times")):
            terminalreporter.write_line(f"{seconds:.1f}s CPU {file}")


def pytest_addoption(parser):
    parser.addoption("--cpu-times", type=int, default=0, metavar="N", help="show the CPU time of the N dearest files")


def pytest_configure(config):
    if config.getoption("cpu_times"):
        config.pluginmanager.register(CpuTimes())
