"""速さを測る: every line a ratio to a baseline of the same run (docs/performance.md)."""

from argparse import ArgumentParser
from subprocess import CalledProcessError
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError
from django.db import DatabaseError

from nerima_core.common.commands import ProjectCommand
from nerima_core.printing import checks
from nerima_privacy.bench.database import own_files, throw_away_database
from nerima_privacy.bench.results import Result, this_machine
from nerima_privacy.bench.timing import STATEMENTS, Line
from nerima_privacy.operations.stopping import tidy_on_term

ROWS, ROUNDS = 500, 50
MOST_YEARS = 20


class Command(ProjectCommand):
    """速さを測る。 Exit codes: 0 measured (also when a target is missed), 1 not measured."""

    help = "使い捨てのデータベースで速さを測り、同じ時に測った基準との比を示します。区のデータには触れません。"
    requires_system_checks = [*ProjectCommand.requires_system_checks, checks.TAG]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The options of docs/performance.md."""
        parser.add_argument("--rows", type=int, default=ROWS, help=f"各台帳に足す件数（初期値: {ROWS}）")
        parser.add_argument("--rounds", type=int, default=ROUNDS, help=f"各項目を測る回数の上限（初期値: {ROUNDS}）")
        parser.add_argument("--format", choices=["table", "json"], default="table", help="出力の形（初期値: table）")
        parser.add_argument("--site", action="store_true", help="公表サイトの出力のみ測ります")
        parser.add_argument("--jobs", action="store_true", help="一括処理の間の保存とメールの待ち時間のみ測ります")
        parser.add_argument("--years", type=int, metavar="N", help="N年分の記録がある区を、1年分の区と比べます")
        parser.add_argument("--save", action="store_true", help="結果と図を docs/bench に残します")

    @tidy_on_term()
    def handle(self, *args: Any, **options: Any) -> None:
        """Measure, print all lines, and say what is worse than in the last result that was kept."""
        if options["rows"] < 1 or options["rounds"] < 1:
            raise CommandError("--rows と --rounds は 1 以上で指定してください。")
        if options["save"] and settings.IS_INSTALLED:
            raise CommandError("--save はリポジトリの中でのみ使えます。結果は --format json で出力してください。")
        if options["save"] and (options["site"] or options["jobs"]):
            raise CommandError("--save は、すべての項目を測るときに指定してください。")
        if options["years"] is not None:
            if options["site"] or options["jobs"] or options["save"] or options["rows"] != ROWS:
                raise CommandError("--years は、--rows、--site、--jobs、--save を付けずに指定してください。")
            self._print(self._compare_years(options["years"], options["rounds"]), options["format"])
            return
        from nerima_privacy.bench import job_contention, run

        rows, rounds = options["rows"], options["rounds"]
        try:
            with throw_away_database(), own_files():
                machine = this_machine()
                measure = run.site_lines if options["site"] else run.lines
                if options["jobs"]:
                    measure = job_contention.lines
                result = Result.of(list(measure(rows, rounds)), rows=rows, rounds=rounds, machine=machine)
        except DatabaseError as error:
            raise CommandError(f"測定用のデータベースを使えません: {error}") from error
        self._print(result, options["format"])
        before = Result.last(result.lines[0].database, result.rows)
        told = [*_compared(result, before), *([f"{result.keep()} に残しました。"] if options["save"] else [])]
        self.stderr.write("\n".join(told), str)  # beside the lines, which a program may read, and not in red

    def _compare_years(self, years: int, rounds: int) -> Result:
        if not 1 <= years <= MOST_YEARS:
            raise CommandError(f"--years は 1 から {MOST_YEARS} までの数で指定してください。")
        from nerima_privacy.bench.data_growth import comparison

        rounds = min(rounds, comparison.MOST_ROUNDS)
        try:
            return comparison.compare(years, rounds, lambda stage: self.stderr.write(stage, str))
        except DatabaseError as error:
            raise CommandError(f"測定用のデータベースを使えません: {error}") from error
        except CalledProcessError as error:
            raise CommandError(
                "測定するコマンドが失敗しました。上に表示した原因を解消して再実行してください。"
            ) from error

    def _print(self, result: Result, shape: str) -> None:
        self.stdout.write(result.as_json() if shape == "json" else "\n".join(_table(result.lines)))


def _compared(result: Result, before: Result | None) -> list[str]:
    """What became worse since, in words."""
    if before is None:
        return ["同じデータベースと件数の、前の結果はありません。"]
    worse = result.worse_than(before)
    if not worse:
        return [f"{before.measured_on}の結果より悪くなった項目はありません。"]
    return [f"{before.measured_on}の結果より悪くなった項目:", *(f"  {_change(*pair)}" for pair in worse)]


def _change(line: Line, old: Line) -> str:
    if line.unit == STATEMENTS:
        return f"{line.name}: {old.value:.0f}文 → {line.value:.0f}文"
    return f"{line.name}: 比 {old.ratio:.2f} → {line.ratio:.2f}"


def _table(lines: list[Line]) -> list[str]:
    """One line of text for each; the name comes last, because its width on a screen is nobody's to know."""
    sides = "".join(f"{words:>8}" for words in ("最小", "中央", "95%", "最小", "中央", "95%"))
    rows = [f"{'値':>16}{'基準':>25}", f"{sides}{'単位':>4}{'比':>8}{'目標':>6}  判定  項目（{lines[0].database}）"]
    for line in lines:
        unit, digits = ("文", 0) if line.unit == STATEMENTS else (line.unit, 2)
        figures = (line.value_min, line.value, line.value_p95, line.floor_min, line.floor, line.floor_p95)
        verdict = "○" if line.holds else "×"
        rows.append(
            "".join(f"{figure:>10.{digits}f}" for figure in figures)
            + f"{unit:>6}{line.ratio:>9.3f}{line.target:>8g}   {verdict}   {line.name}"
        )
    return rows
