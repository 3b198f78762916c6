"""履歴の署名の鍵: make a new one, or show what everybody may know of the one in use (docs/configure.md)."""

from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand

from nerima_core.history import keys, signing


class Command(BaseCommand):
    """履歴に署名する鍵をつくる、公開する鍵を示す。"""

    help = "履歴に署名する鍵を作成します（new）。現在の鍵の公開鍵を表示します（public）。"
    requires_system_checks: list[str] = []  # they ask for the key that is being made

    def add_arguments(self, parser: ArgumentParser) -> None:
        """What to show."""
        parser.add_argument("what", choices=["new", "public"], help="new: 新しい鍵。public: 現在の鍵の公開鍵")

    def handle(self, *args: Any, **options: Any) -> None:
        """One line: the key."""
        if options["what"] == "public" and "HISTORY_KEY" in settings.MISSING_KEYS:
            keys.require_history_key()
        self.stdout.write(signing.new_key() if options["what"] == "new" else signing.public_key())
