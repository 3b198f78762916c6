"""控えを作る: database and stored files in one encrypted file (docs/guide.md)."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.db import DatabaseError
from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history.errors import DomainError
from nerima_privacy.operations.backups import archives
from nerima_privacy.operations.backups.errors import NotWhole
from nerima_privacy.operations.health import backups
from nerima_privacy.operations.stopping import tidy_on_term


class Command(ProjectCommand):
    """控えを作る。 Exit codes: 0 made; 1 failed (nothing half-written stays), or made and not whole; 2 wrong call."""

    help = "データベースと保管したファイルのバックアップを、暗号化した1つのファイルに作成します。稼働中に実行できます。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Where, for whose keys, how many stay."""
        parser.add_argument("folder", type=Path, help="バックアップの保存先フォルダー")
        parser.add_argument(
            "--to",
            action="append",
            required=True,
            metavar="KEY",
            help="復号できる人の公開鍵（age1…）。複数指定できます",
        )
        parser.add_argument("--keep", type=int, metavar="N", help="新しい順にN個を残し、その他のバックアップを削除する")
        parser.add_argument("--rehearse", action="store_true", help="一時的な場所に試験的に復元し、履歴を検証する")

    def execute(self, *args: Any, **options: Any) -> Any:
        """However it ends, the operator hears of it."""
        with backups.recording_outcome(options["folder"]):
            return super().execute(*args, **options)

    @tidy_on_term()
    def handle(self, *args: Any, folder: Path, to: list[str], keep: int | None, rehearse: bool, **options: Any) -> None:
        """The path of the new file."""
        if not folder.is_dir():
            raise CommandError(f"フォルダー {folder} がありません。先に作成してください。", returncode=2)
        if keep is not None and keep < 1:
            raise CommandError("--keep には1以上の数を指定してください。", returncode=2)
        try:
            done = archives.write(folder, to, timezone.localtime(), keep=keep, rehearse=rehearse)
        except NotWhole as lost:
            raise CommandError(str(lost)) from lost
        except (DatabaseError, DomainError, OSError) as refusal:
            raise CommandError(f"バックアップを作成できませんでした。{refusal}") from refusal
        self.stdout.write(str(done))
