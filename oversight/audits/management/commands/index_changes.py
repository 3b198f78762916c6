"""変更の索引: bring the index of the auditor's desk up to date with the whole trail."""

from argparse import ArgumentParser
from typing import Any

from nerima_core.common.commands import ProjectCommand
from oversight.audits.models import IndexedChange
from oversight.audits.trail import indexing


class Command(ProjectCommand):
    """変更の索引をつくる。 Exit code 0: every change of the trail can be found."""

    help = "「変更履歴」の索引に、未反映の変更を追加します。何度実行しても結果は同じです。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """One option."""
        parser.add_argument("--anew", action="store_true", help="索引をすべて再作成する")

    def handle(self, *args: Any, anew: bool, **options: Any) -> None:
        """Write, then say how many there are."""
        if anew:
            indexing.rebuild()
        else:
            indexing.complete()
        self.stdout.write(f"変更の索引：{IndexedChange.objects.count():,}件")
