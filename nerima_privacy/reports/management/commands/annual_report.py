"""運用状況: the report of a year as data, as PDF, and its 表6 as CSV (docs/annual-report.md)."""

import json
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from incidents.models import YearlyTable
from nerima_core.common import fiscal_year
from nerima_core.common.commands import ProjectCommand
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.history.errors import DomainError
from nerima_core.printing import catalog, checks, output
from nerima_core.printing.errors import MissingGlyphs
from nerima_privacy.reports import errata, incident_table, sheets
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.models import AnnualReport
from registry.activities import statistics

USAGE = 2
MISSING = 3


class Command(ProjectCommand):
    """運用状況を書き出す。 Exit codes: 0 done, 1 refused, 2 wrong call, 3 characters without a shape."""

    help = "年度の個人情報保護制度の運用状況を示します（docs/annual-report.md）。登録のない数は null です。"
    requires_system_checks = [*ProjectCommand.requires_system_checks, checks.TAG]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The options of docs/annual-report.md."""
        parser.add_argument("year", metavar="YEAR", type=int, help="年度の始まる年（令和3年度は 2021）")
        parser.add_argument(
            "--format",
            choices=["json", "csv", "pdf"],
            default="json",
            help="出力形式（初期値: json）。csv は事故の表だけです",
        )
        parser.add_argument("--out", metavar="FILE", help="出力先のファイル（初期値: 標準出力）")
        parser.add_argument("--allow-missing", action="store_true", help="外字・未対応文字を〓で印刷する（pdf）")
        parser.add_argument("--as-issued", action="store_true", help="正誤表を添えずに、発行時のまま出力する（pdf）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Values of labels are Japanese; months are YYYY-MM, days ISO 8601."""
        year = options["year"]
        if not statistics.is_year(year):
            raise CommandError(f"{year} は年度として扱えません。", returncode=USAGE)
        if year > fiscal_year.of(timezone.localdate()):
            raise CommandError(
                f"{fiscal_year.label(year)}は始まっていないため、運用状況を作成できません。", returncode=USAGE
            )
        if options["format"] == "pdf":
            self._print(year, options)
            return
        is_json = options["format"] == "json"
        text = json.dumps(annual_report(year), ensure_ascii=False, indent=2) if is_json else _csv(year)
        if options["out"]:
            Path(options["out"]).write_text(f"{text}\n", encoding="utf-8", newline="")
            self.stdout.write(f"{options['out']} に出力しました。")
        else:
            self.stdout.write(text)

    def _print(self, year: int, options: dict[str, Any]) -> None:
        """The whole report on paper; without `--out` to the standard output, as bytes."""
        report = AnnualReport.objects.of_year(year)
        try:
            pdf = output.print_one(catalog.get(sheets.CODE), report, timezone.localdate(), options["allow_missing"])
            if not options["as_issued"]:
                pdf = errata.append_to_pdf(pdf, report, options["allow_missing"])
        except MissingGlyphs as refusal:
            raise CommandError(str(refusal), returncode=MISSING) from refusal
        except DomainError as refusal:  # no layout, or the kept PDF is damaged
            raise CommandError(str(refusal)) from refusal
        if options["out"]:
            Path(options["out"]).write_bytes(pdf)
            self.stdout.write(f"{options['out']} に出力しました。")
        else:
            self.stdout.buffer.write(pdf)


def _csv(year: int) -> str:
    """個人情報に係る事務処理ミス as CSV, UTF-8 with BOM; figures of different units stand apart in one cell."""
    rows = []
    for row in incident_table.texts(YearlyTable.objects.of_year(year)):
        data = incident_table.data_of(row)
        told = [str(row["number"]), row["kind"], data["month"] or "", data["actor"] or ""]
        rows.append([*told, "、".join(row["departments"]), "、".join(row["figures"])])
    columns = ["番号", "種別", "発生した月", "起こした者", "所管", "影響のあった数"]  # released
    return csv_bytes(columns, rows, "utf-8-sig").content.decode().rstrip()
