"""ログインの回復: for the administrator who is locked out, or has lost the second factor, themselves."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError

from common.commands import ProjectCommand
from history.writing import SYSTEM
from organization.models import User
from signin import services


class Command(ProjectCommand):
    """利用者がまたログインできるようにする。 Exit codes: 0 done, 1 nobody has this name."""

    help = "ログインの停止を解除します。--forget-factors で、二段階認証の登録も削除します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Who, and why."""
        parser.add_argument("username", metavar="USERNAME", help="利用者名")
        parser.add_argument("--reason", required=True, help="理由（履歴に残ります）")
        parser.add_argument("--forget-factors", action="store_true", help="二段階認証の登録を削除する")

    def handle(self, *args: Any, **options: Any) -> None:
        """Do it, say it."""
        user = User.objects.filter(username=options["username"]).first()
        if user is None:
            raise CommandError(f"利用者「{options['username']}」は登録されていません。")
        services.restore_sign_in(user, forget_factors=options["forget_factors"], actor=SYSTEM, reason=options["reason"])
        self.stdout.write(f"{user.name}さんのログインの停止を解除しました。")
        if options["forget_factors"]:
            self.stdout.write("二段階認証の登録を削除し、すべての端末のログインを終了しました。")
