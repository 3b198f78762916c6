"""変更の索引: bring the index of the auditor's desk up to date with the whole trail."""

from argparse import ArgumentParser
from typing import Any

from audits.models import IndexedChange
from audits.trail import indexing
from common.commands import ProjectCommand


class Command(ProjectCommand):
    """変更の索引をつくる。 Exit code 0: every change of the trail can be found."""

    help = "監査の「変更の記録」の索引に、まだ入っていない変更を入れます。何度行っても結果は同じです。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """One option."""
        parser.add_argument("--anew", action="store_true", help="索引をすべてつくり直す")

    def handle(self, *args: Any, anew: bool, **options: Any) -> None:
        """Write, then say how many there are."""
        if anew:
            indexing.rebuild()
        else:
            indexing.complete()
        self.stdout.write(f"変更の索引：{IndexedChange.objects.count():,}件")
