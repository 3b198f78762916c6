"""すべての書き出し: everything in open formats, to leave with or to keep (docs/commands.md)."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history.errors import DomainError
from nerima_privacy.operations.leaving import archives
from nerima_privacy.operations.stopping import tidy_on_term


class Command(ProjectCommand):
    """すべてを書き出す。 Exit codes: 0 whole, 1 failed (nothing stays) or stored files are missing, 2 wrong call."""

    help = "すべての表（CSV）と保管したファイルを、説明を付けて1つのzipファイルに出力します。稼働中に実行できます。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Where to, and whether encrypted texts are opened."""
        parser.add_argument(
            "path", type=Path, metavar="OUT.zip", help="出力先のファイル（既存のファイルは指定できません）"
        )
        parser.add_argument(
            "--open-sealed",
            action="store_true",
            help="開示等請求と苦情の暗号化した内容（氏名、住所など）も復号して出力する",
        )

    @tidy_on_term()
    def handle(self, *args: Any, path: Path, open_sealed: bool, **options: Any) -> None:
        """The path of the new file; on standard error what it lacks."""
        if path.exists() or not path.parent.is_dir():
            raise CommandError("ファイルが既にあるか、出力先のフォルダーがありません。", returncode=2)
        try:
            missing = archives.write(path, timezone.localtime(), opens_sealed=open_sealed)
        except (DomainError, OSError) as refusal:
            raise CommandError(f"出力できませんでした。{refusal}") from refusal
        self.stdout.write(str(path))
        if missing:
            raise CommandError(
                "出力しましたが、つぎの保管ファイルは、存在しないか、内容が変わっています：\n" + "\n".join(missing)
            )
