"""控えを戻す: into an empty place, brought up to date, and proved (docs/guide.md)."""

import tempfile
from argparse import ArgumentParser
from datetime import datetime
from pathlib import Path
from typing import Any

from django.core.checks import Tags
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.checking import missing_contents
from nerima_core.history import casekeys
from nerima_core.history.anchors import Anchor
from nerima_core.history.errors import DomainError
from nerima_privacy.operations.backups import archives
from nerima_privacy.operations.stopping import tidy_on_term


class Command(BaseCommand):
    """控えを戻す。 Exit codes: 0 restored and proved, 1 refused, or restored and not whole, 2 wrong call."""

    help = "バックアップを、空のデータベースとフォルダーに復元し、履歴と保管したファイルを検証します。"
    # `migrate` would refuse wrong settings too, but only once the database is no longer empty.
    requires_system_checks = [Tags.security]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The file, and the key that opens it."""
        parser.add_argument("backup", type=Path, help="backup で作成したファイル")
        parser.add_argument("--identity", type=Path, required=True, help="age の秘密鍵のファイル（- は標準入力）")

    @tidy_on_term()
    def handle(self, *args: Any, backup: Path, identity: Path, **options: Any) -> None:
        """What was found."""
        try:
            anchor = archives.read(backup, identity)
        except (DatabaseError, DomainError, OSError) as refusal:
            raise CommandError(f"バックアップを復元できませんでした。{refusal}") from refusal
        made_at = timezone.localtime(datetime.fromisoformat(Anchor.read(anchor).at))
        archives.note_made(made_at)
        # Its checks refuse the tables of a later version.
        call_command("migrate", interactive=False, verbosity=0, skip_checks=False, progress=self.stdout.write)
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
            file.write(anchor)
            file.flush()
            call_command("verify_history", anchor=Path(file.name), stdout=self.stdout)
        if closed := casekeys.count_undecryptable():  # no failure: a rehearsal does without the ward's keys
            self.stdout.write(f"注意：現在の鍵（CASE_KEYS）では、案件の鍵のうち{closed:,}件を開けません。")
        if lost := missing_contents():
            names = "、".join(lost[:5])
            raise CommandError(f"バックアップは復元しましたが、内容のないファイルが{len(lost):,}件あります：{names}")
        self.stdout.write(f"{format_date(made_at.date())} {made_at:%H:%M} 時点のバックアップを復元しました。")
