"""管理者の作成: the first account of a new database (createsuperuser knows neither charges nor the trail)."""

from argparse import ArgumentParser
from typing import Any

from django.core.exceptions import ValidationError
from django.core.management.base import CommandError
from django.db import transaction

from nerima_core.common import municipality, publication
from nerima_core.common.commands import ProjectCommand
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import services
from nerima_core.organization.management.password_prompt import ask_password
from nerima_core.organization.models import Department, DepartmentKind, Role, User


class Command(ProjectCommand):
    """管理者を作る。 Asks for the password twice. Exit codes: 0 done, 1 refused (the reasons, one a line)."""

    help = "管理者の利用者を作成します。パスワードは実行時に入力します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Who, and where; the department may be new only in a database that has none."""
        parser.add_argument("username", metavar="USERNAME", help="利用者名（例: kanri）")
        parser.add_argument("name", metavar="NAME", help="氏名・表示名（例: システム管理者）")
        parser.add_argument("--department", help="所属（初期値: 区長、市長などの首長）。組織が未登録の場合は作成します")
        parser.add_argument("--municipality", help="自治体の名称（例: 札幌市）。後から画面でも入力できます")

    def handle(self, *args: Any, **options: Any) -> None:
        """Ask, check, write user and charge together."""
        user = User(username=options["username"], name=options["name"])
        try:
            user.full_clean(exclude=["password"])
            password = ask_password(user, left_undone="管理者は作成していません")
            with transaction.atomic():
                if name := options["municipality"]:
                    words = {} if name == municipality.MODEL_WARD else municipality.NEUTRAL
                    begins = {"head_approves_filings": True, "publication_method": publication.UNDECIDED}
                    services.name_ward(name, actor=SYSTEM, words={**words, **begins})
                department = _department(options["department"] or municipality.current().head)
                added = services.add_user(username=user.username, name=user.name, password=password, actor=SYSTEM)
                services.assign(added, department, Role.ADMIN, actor=SYSTEM)
        except ValidationError as error:
            raise CommandError("\n".join(error.messages)) from error
        self.stdout.write(f"管理者「{user.name}」を作成しました。利用者名は {user.username} です。")


def _department(name: str) -> Department:
    """The department of this name, made as an 実施機関 where there is no department at all."""
    found = Department.objects.filter(name=name).order_by("pk").last()
    if found is not None:
        return found
    if Department.objects.exists():
        raise CommandError(f"「{name}」という組織はありません。--department で組織の名称を指定してください。")
    return services.add_department(kind=DepartmentKind.ORGAN, name=name, actor=SYSTEM)
