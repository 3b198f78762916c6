"""権限表を文書に書き出す: docs/permissions.md, which a test holds against the table."""

from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from organization import permission_matrix


class Command(BaseCommand):
    """権限表を docs/permissions.md に書き出す."""

    help = "権限表を docs/permissions.md に出力します。"
    requires_system_checks = ()

    def handle(self, *args: Any, **options: Any) -> None:
        """The same text for the same table."""
        if settings.IS_INSTALLED:
            raise CommandError("このコマンドは、リポジトリの中でのみ使用できます。")
        page = settings.BASE_DIR / "docs" / "permissions.md"
        page.write_text(permission_matrix.written())
        self.stdout.write(f"{page} を出力しました。")
