"""Prints the permission table as Markdown."""

from django.core.management.base import BaseCommand

from nerima_core.organization import permission_matrix


class Command(BaseCommand):
    help = "権限表を Markdown 形式で標準出力に出力します。"
    requires_system_checks = ()

    def handle(self, *args: object, **options: object) -> None:
        self.stdout.write(permission_matrix.written())
