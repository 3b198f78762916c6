"""Builds two installations, with many years of data and with one year, and takes each measurement on both in turn."""

import resource
import shutil
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import median_low

from django.urls import reverse

from nerima_privacy.bench.data_growth import measurements, pages, past_years
from nerima_privacy.bench.data_growth.installations import BenchInstallation, installation
from nerima_privacy.bench.data_growth.measurements import Cost
from nerima_privacy.bench.database import settle
from nerima_privacy.bench.results import Result, this_machine
from nerima_privacy.bench.roles import TO_ADMIN
from nerima_privacy.bench.timing import MEGABYTES, Line, counted, line, milliseconds
from nerima_privacy.operations import upgrade
from nerima_privacy.settings import key_files

TO_ONE_YEAR = 1.5
MOST_ROUNDS = 5
_ADMIN_ROUNDS = 15


def compare(years: int, rounds: int, say: Callable[[str], None]) -> Result:
    """Benchmark an installation with `years` years of data against one with a single year.

    `say` is called with a progress message as each stage begins.
    """
    with installation() as young:
        say("見本データを取り込んでいます。")
        originals = young.call(measurements.load_demo)
        machine = young.call(this_machine)
        young.stop()
        with installation(copy_of=young) as old:
            for ward, count in ((young, 1), (old, years)):
                say(f"{count}年分の記録を作成しています。")
                ward.call(past_years.add_years, originals, count, past_years.Volumes())
                ward.call(settle)
                ward.stop()
            comparison = Comparison((old, young), years, rounds)
            say("版の更新、バックアップ、復元および検証を測っています。")
            lines = list(comparison.operator_lines())
            say("夜間の処理と画面を測っています。")
            lines += comparison.daily_lines()
    return Result.of(lines, rows=0, rounds=rounds, machine=machine)


@dataclass(frozen=True)
class Comparison:
    """The measurements that compare two installations.

    The first of `wards` has `years` past years, and the second has one.
    """

    wards: tuple[BenchInstallation, BenchInstallation]
    years: int
    rounds: int

    def operator_lines(self) -> Iterator[Line]:
        """Yield benchmark lines for upgrade, backup, restore, verification and data sizes.

        These involve all data, so they may grow with the number of years. The upgrade also builds the change history's
        index.
        """
        for name, command in (("版の更新", _upgrade), ("バックアップ", _back_up), ("復元", _restore)):
            elapsed, cpu = zip(*map(command, self.wards), strict=True)
            yield self._growing(f"{name}：経過時間", elapsed)
            yield self._growing(name, cpu)
        for ward in self.wards:
            ward.call(settle)
        yield self._growing("履歴の検証", [ward.call(measurements.verify).milliseconds for ward in self.wards])
        yield self._growing("履歴の件数", [ward.call(measurements.count_links) for ward in self.wards], "links")
        sizes = [ward.call(measurements.database_megabytes) for ward in self.wards]
        yield self._growing("データベースの大きさ", sizes, MEGABYTES)
        sizes = [_backup_of(ward).stat().st_size / 1e6 for ward in self.wards]
        yield self._growing("バックアップの大きさ", sizes, MEGABYTES)

    def daily_lines(self) -> Iterator[Line]:
        """Yield benchmark lines for the nightly job, reminders, pages and erasing a request.

        The nightly job runs first, as it does before a working day.
        """
        yield self._growing("夜間の処理", [ward.call(measurements.run_night).milliseconds for ward in self.wards])
        yield from self._flat("要対応の通知", measurements.send_reminders, rounds=1)
        yield self._calendar_line()
        for visit in self.wards[0].call(pages.visits):
            yield from self._flat(visit.name, partial(measurements.open_page, visit), self.rounds)
        readings = [ward.call(measurements.read_trail).milliseconds for ward in self.wards]
        yield self._growing("消去の前の履歴の読取り", readings)
        yield from self._flat("請求の消去", measurements.erase, self.rounds)

    def _growing(self, name: str, values: Sequence[float], unit: str = "ms") -> Line:
        return line(f"{name}／1年のとき", values[:1], values[1:], target=self.years, unit=unit)

    def _flat(self, name: str, measure: Callable[[], Cost], rounds: int) -> Iterator[Line]:
        old, young = _in_turn([partial(ward.call, measure) for ward in self.wards], rounds)
        yield line(f"{name}／1年のとき", _times(old), _times(young), target=TO_ONE_YEAR)
        few = median_low(cost.queries for cost in young)
        yield counted(name, median_low(cost.queries for cost in old), few, most=few)

    def _calendar_line(self) -> Line:
        call = self.wards[0].call
        visit = pages.Visit("", pages.OFFICE, reverse("due_calendar"))
        sides = [partial(call, measurements.open_page, visit), partial(call, measurements.open_plain_admin)]
        calendar, admin = _in_turn(sides, _ADMIN_ROUNDS)
        return line("期限の暦／素の管理画面の一覧", _times(calendar), _times(admin), target=TO_ADMIN)


def _in_turn(sides: Sequence[Callable[[], Cost]], rounds: int) -> list[tuple[Cost, ...]]:
    """Call the measuring functions `sides` alternately for `rounds` rounds, and return each one's measurements.

    Each is first called once to warm up, unless there is only one round.
    """
    if rounds > 1:
        for side in sides:
            side()
    measured = [[side() for side in sides] for _ in range(rounds)]
    return list(zip(*measured, strict=True))


def _times(costs: Sequence[Cost]) -> list[float]:
    return [cost.milliseconds for cost in costs]


def _upgrade(ward: BenchInstallation) -> tuple[float, float]:
    return _timed(ward, "upgrade", "--folder", str(ward.folder))


def _back_up(ward: BenchInstallation) -> tuple[float, float]:
    return _timed(ward, "backup", str(ward.folder), "--to", ward.call(upgrade.local_public_key))


def _backup_of(ward: BenchInstallation) -> Path:
    return max(ward.folder.glob("*.age"))  # the file names contain a timestamp


def _restore(ward: BenchInstallation) -> tuple[float, float]:
    with installation() as empty:
        for path in key_files.paths(ward.folder).values():
            shutil.copy(path, empty.folder)
        return _timed(
            empty, "restore", str(_backup_of(ward)), "--identity", str(ward.call(upgrade.local_private_key_path))
        )


def _timed(ward: BenchInstallation, *arguments: str) -> tuple[float, float]:
    """Run a management command, and return its elapsed and CPU time in milliseconds.

    The CPU time excludes the PostgreSQL server's.
    """
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    elapsed = milliseconds(partial(ward.manage, *arguments))
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return elapsed, (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime) * 1000
