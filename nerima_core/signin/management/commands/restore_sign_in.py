"""ログインの回復: for the administrator who is locked out, or has lost the second factor, themselves."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.db import transaction

from nerima_core.common.commands import ProjectCommand
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User
from nerima_core.signin import methods, presenting, services


class Command(ProjectCommand):
    """利用者がまたログインできるようにする。 Exit codes: 0 done, 1 nobody has this name, or it was refused."""

    help = "ログインの停止を解除します。--forget-factors で、二段階認証の登録も削除します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Who, and why."""
        parser.add_argument("username", metavar="USERNAME", help="利用者名")
        parser.add_argument("--reason", required=True, help="理由（履歴に残ります）")
        parser.add_argument("--forget-factors", action="store_true", help="二段階認証の登録を削除する")
        method = parser.add_mutually_exclusive_group()
        method.add_argument(
            "--local", action="store_true", help="認証基盤を使わず、このシステムのパスワードに切り替える"
        )
        method.add_argument("--directory", action="store_true", help="認証基盤でのログインに切り替える")

    def handle(self, *args: Any, **options: Any) -> None:
        """Do it, say it."""
        user = User.objects.filter(username=options["username"]).first()
        if user is None:
            raise CommandError(f"利用者「{options['username']}」は登録されていません。")
        reason = options["reason"]
        try:
            with transaction.atomic():
                services.restore_sign_in(user, forget_factors=options["forget_factors"], actor=SYSTEM, reason=reason)
                if options["local"]:
                    methods.make_local(user, actor=SYSTEM, reason=reason)
                if options["directory"]:
                    methods.hand_to_directory(user, actor=SYSTEM, reason=reason)
        except DomainError as refusal:
            raise CommandError(str(refusal)) from refusal
        user.refresh_from_db()
        self.stdout.write(f"{user.name}さんのログインの停止を解除しました。{presenting.way_in(user)}")
        if options["local"]:
            self.stdout.write(f"パスワードは、changepassword {user.username} で設定できます。")
        elif not (user.uses_local_password or options["directory"]):
            self.stdout.write("このシステムのパスワードに切り替えるには、--local を付けて実行します。")
        if options["forget_factors"]:
            self.stdout.write("二段階認証の登録を削除し、すべての端末のログインを終了しました。")
