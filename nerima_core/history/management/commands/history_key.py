"""Manages the audit trail's signing key, `HISTORY_KEY` (docs/configure.md)."""

from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand

from nerima_core.history import keys, signing


class Command(BaseCommand):
    """Command that prints a new signing key for the audit trail, or the public key of the current one."""

    help = "履歴に署名する鍵を作成します（new）。現在の鍵の公開鍵を表示します（public）。"
    requires_system_checks: list[str] = []  # the checks require the key that is being generated

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("what", choices=["new", "public"], help="new: 新しい鍵。public: 現在の鍵の公開鍵")

    def handle(self, *args: Any, **options: Any) -> None:
        if options["what"] == "public" and "HISTORY_KEY" in settings.MISSING_KEYS:
            keys.require_history_key()
        self.stdout.write(signing.new_key() if options["what"] == "new" else signing.public_key())
