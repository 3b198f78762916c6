"""The `load_demo` command (見本データの取込み), which fills an empty database with a demo ward."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError

from nerima_core.common.commands import ProjectCommand
from nerima_core.organization import demo
from nerima_privacy.home.demo.loading import load_demo
from registry.records.demo.demo import DatabaseFilled, load_ward


class Command(ProjectCommand):
    """The command that loads the demo data into an empty database.

    Exit codes: 0 done (or nothing to do with --if-empty), 1 the database is not empty.
    """

    help = "空のデータベースに見本データを取り込みます。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--ward", choices=demo.WARDS, default="nerima", help="取り込む区（初期値: nerima）")
        parser.add_argument(
            "--if-empty", action="store_true", help="データベースが空でない場合は、何もせず正常終了する"
        )
        parser.add_argument(
            "--papers-only",
            action="store_true",
            help="公表資料に基づくデータのみ取り込む（本日を基準とする見本は除く）",
        )
        parser.add_argument(
            "--in-background", action="store_true", help="前年度の運用状況の発行と履歴の検証を db_worker で行う"
        )
        parser.add_argument("--accounts", action="store_true", help="見本の利用者の一覧のみ表示する")

    def handle(self, *args: Any, **options: Any) -> None:
        """Load the demo ward, or with --accounts only list its user accounts."""
        if options["accounts"]:
            self._list_accounts()
            return
        try:
            if options["papers_only"]:
                load_ward(options["ward"])
            else:
                load_demo(options["ward"], in_background=options["in_background"])
        except DatabaseFilled as error:
            if options["if_empty"]:
                return
            raise CommandError(str(error)) from error
        self.stdout.write("見本データを取り込みました。")

    def _list_accounts(self) -> None:
        accounts = demo.accounts()
        if not accounts:
            self.stdout.write("見本の利用者はいません。")
            return
        self.stdout.write(f"見本の利用者（パスワードはすべて {demo.DEMO_PASSWORD}）")
        for account in accounts:
            self.stdout.write(f"  {account.username}\t{account.name}（{account.role}）")
