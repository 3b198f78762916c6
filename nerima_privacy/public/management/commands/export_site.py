"""Writes the public site as a ZIP (docs/public-site.md)."""

from argparse import ArgumentParser
from pathlib import Path

from django.core.management.base import CommandError

from nerima_core.common import temp_files
from nerima_core.common.commands import ProjectCommand
from nerima_core.files.services import staged
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public.site import services


class Command(ProjectCommand):
    """The command that exports the public site as a ZIP file. Exit codes: 0 written, 1 not written."""

    help = "公表ページ、PDFおよびオープンデータを、ウェブサーバーにそのまま置けるZIPに出力します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="出力するZIPのファイル名")

    def handle(self, *args: str, **options: Path) -> None:
        """Write the public site to the given ZIP file, and store the export.

        The export then appears on the public site page (公表サイト), where its upload is recorded.
        """
        path = Path(options["file"])
        try:
            with temp_files.atomic_file(path, mode=0o644) as file:
                written = services.write_zip(file)
        except OSError as error:
            raise CommandError(f"{path} に出力できません（{error.strerror}）。出力先を確認してください。") from error
        except DomainError as refusal:
            raise CommandError(str(refusal)) from refusal
        with path.open("rb") as finished, staged(finished) as content:
            services.store_export(written._replace(file=content), actor=SYSTEM)
        self.stdout.write(f"{path} に出力しました（新たに印刷したPDF {written.printed:,}件）。")
