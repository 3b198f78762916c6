"""検索文書をつくり直す: every document anew from the registers; run again it changes nothing."""

from argparse import ArgumentParser
from typing import Any

from nerima_core.common.commands import ProjectCommand
from nerima_core.search import documents, writing


class Command(ProjectCommand):
    """検索文書をつくり直す。 Exit code 0: every document stands as the registers say."""

    help = "検索用の索引を台帳から再作成します。何度実行しても結果は同じです。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """One option, for bin/serve."""
        parser.add_argument(
            "--if-missing", action="store_true", help="台帳に登録があり、検索文書がない場合のみ実行する"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Write, then say how many of which kind."""
        if options["if_missing"] and not writing.is_missing():
            return
        for code, count in writing.rebuild().items():
            self.stdout.write(f"{documents.kind_of(code).label}：{count:,}件の検索文書を作成しました。")
