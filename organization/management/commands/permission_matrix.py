"""権限表を文書に書き出す: docs/permissions.md, which a test holds against the table."""

from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from organization import permission_matrix


class Command(BaseCommand):
    """権限表を docs/permissions.md に書き出す."""

    help = "だれが何をできるか（権限表）を docs/permissions.md に書き出します。"
    requires_system_checks = ()

    def handle(self, *args: Any, **options: Any) -> None:
        """The same text for the same table."""
        if settings.IS_INSTALLED:
            raise CommandError("このコマンドは、リポジトリの中でのみ使えます。")
        page = settings.BASE_DIR / "docs" / "permissions.md"
        page.write_text(permission_matrix.written())
        self.stdout.write(f"{page} を書き出しました。")
