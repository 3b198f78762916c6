"""The `move_database` command (データベースの移行), which moves from SQLite to PostgreSQL. See docs/guide.md."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.db import DatabaseError

from nerima_core.common.commands import ProjectCommand
from nerima_privacy.operations import database_move
from nerima_privacy.operations.stopping import tidy_on_term


class Command(ProjectCommand):
    """The command that copies the SQLite database into an empty PostgreSQL database.

    Exit codes: 0 moved and verified, 1 refused or failed (the source is unchanged), 2 invalid arguments.
    """

    help = "SQLite のデータを、空の PostgreSQL のデータベースに複写して検証します。移行元は変更しません。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--to", required=True, metavar="URL", help="移行先（postgresql://…）")

    @tidy_on_term()
    def handle(self, *args: Any, to: str, **options: Any) -> None:
        """Move the database to the URL `to`, printing the progress and then the operator's remaining steps."""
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
