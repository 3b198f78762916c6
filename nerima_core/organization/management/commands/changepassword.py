"""Replaces Django's `changepassword` command, which fails here because saving a user requires an audit trail actor."""

from argparse import ArgumentParser

from django.core.exceptions import ValidationError
from django.core.management.base import CommandError

from nerima_core.common.commands import ProjectCommand
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import access_changes
from nerima_core.organization.management.password_prompt import ask_password
from nerima_core.organization.models import User


class Command(ProjectCommand):
    """The command that sets a user's password. It exits with 0 on success and 1 if the change is rejected."""

    help = "利用者のパスワードを設定します。パスワードは実行時に入力します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("username", metavar="USERNAME", help="利用者名")

    def handle(self, *args: str, username: str, **options: object) -> None:
        user = User.objects.filter(username=username).first()
        if user is None:
            raise CommandError(f"利用者「{username}」は登録されていません。")
        if not user.may_have_local_password:
            raise CommandError(
                "この利用者は認証基盤でログインするため、パスワードを設定しても使用できません。"
                f"先に、restore_sign_in {username} --local --reason 理由 で切り替えてください。"
            )
        try:
            password = ask_password(user, left_undone="変更していません")
        except ValidationError as error:
            raise CommandError("\n".join(error.messages)) from error
        access_changes.set_password(user, password, actor=SYSTEM, reason="サーバーでのパスワードの設定")
        self.stdout.write(f"{user.name}さんのパスワードを設定しました。本人が、最初のログイン時に変更します。")
        if not user.uses_local_password:
            self.stdout.write("このパスワードは、認証基盤の停止中に限り使用できます。")
