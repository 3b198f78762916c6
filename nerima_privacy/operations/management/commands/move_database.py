"""データベースの移行 (docs/guide.md): from SQLite to PostgreSQL."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.db import DatabaseError

from nerima_core.common.commands import ProjectCommand
from nerima_privacy.operations import database_move
from nerima_privacy.operations.stopping import tidy_on_term


class Command(ProjectCommand):
    """Exit codes: 0 moved and verified, 1 refused or failed (the source is as it was), 2 wrong call."""

    help = "SQLite のデータを、空の PostgreSQL のデータベースに複写して検証します。移行元は変更しません。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The target."""
        parser.add_argument("--to", required=True, metavar="URL", help="移行先（postgresql://…）")

    @tidy_on_term()
    def handle(self, *args: Any, to: str, **options: Any) -> None:
        """Progress, then what is left to do."""
        try:
            rows = database_move.move(to, self._report)
        except (database_move.MoveRefused, DatabaseError) as refusal:
            raise CommandError(f"移行できませんでした。移行元は変更していません。{refusal}") from refusal
        self.stdout.write(
            f"{rows:,}件を移行しました。DATABASE_URL に移行先を設定して、サーバーを起動してください。"
            "VAR_DIR と鍵は、そのまま使います。"
        )

    def _report(self, line: str) -> None:
        self.stdout.write(line)
        self.stdout.flush()
