"""Prints the safeguards board as JSON or as a table (docs/commands.md)."""

import json
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.common.year_input import requested_year
from nerima_core.web.linked_counts import STATE_LABELS
from oversight.safeguards.board.rows import BoardRow, read_board
from oversight.safeguards.models import Duty

USAGE = 2


class Command(ProjectCommand):
    """The command that prints each section's safeguards status for a fiscal year.

    Exit codes: 0 success, even if a section is behind; 2 usage error.
    """

    help = "年度の安全管理措置の実施状況を、課ごとに示します（docs/commands.md）。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("year", metavar="YEAR", help="年度の始まる年（令和8年度は 2026）")
        parser.add_argument("--format", choices=["json", "table"], default="json", help="出力形式（初期値: json）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Print each section's status in the year's security duties, as JSON or a table, in organizational order."""
        today = timezone.localdate()
        year, error = requested_year(str(options["year"]), today)
        if year is None:
            raise CommandError(error or "年度を指定してください。", returncode=USAGE)
        board = read_board(year, today)
        by_section = {row.department: row for row in board.rows}
        rows = [by_section[section] for section in board.scope.lines]
        if options["format"] == "table":
            lines = [[row.department.full_name, *(STATE_LABELS[row.cells[one].state] for one in Duty)] for row in rows]
            self.stdout.write("\n".join("\t".join(map(str, line)) for line in [["所管課", *Duty.labels], *lines]))
            return
        status = {
            "fiscal_year": year,
            "as_of": board.scope.day.isoformat(),
            "duties": {duty: duty in board.totals for duty in Duty.values},
            "departments": [_department(row) for row in rows],
        }
        self.stdout.write(json.dumps(status, ensure_ascii=False, indent=2))


def _department(row: BoardRow) -> dict[str, Any]:
    cells = {duty: {"state": row.cells[duty].state, "text": row.cells[duty].words} for duty in Duty.values}
    return {"name": row.department.name, "full_name": row.department.full_name, **cells}
