"""Manages the ward's encryption keys, `CASE_KEYS` (docs/configure.md)."""

from argparse import ArgumentParser
from typing import Any

from cryptography.fernet import Fernet
from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import transaction

from nerima_core.history import keys
from nerima_core.history.casekeys import CaseKey, WardKeyMissing, bind_ward_keys, count_undecryptable, rewrap_others


class Command(BaseCommand):
    """Command that generates a key for `CASE_KEYS`, re-encrypts the case keys, or accepts the loss of an earlier key.

    Exit codes: 0 on success; 1 if `rewrap` cannot decrypt something, or if `accept` lacks a key that it needs.
    """

    help = "CASE_KEYS の鍵を作成します（new）。案件の鍵を先頭の鍵で再暗号化します（rewrap）。"
    requires_system_checks: list[str] = []  # the checks require the key that is being generated

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "what",
            choices=["new", "rewrap", "accept"],
            help="new: 作成して表示。rewrap: 再暗号化。accept: 以前の鍵を失った場合に、現在の鍵で運用を継続",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if options["what"] == "accept":
            self._accept()
            return
        self.stdout.write(Fernet.generate_key().decode() if options["what"] == "new" else f"{_rewrap()}件")

    def _accept(self) -> None:
        keys.require_history_key()
        if "CASE_KEYS" in settings.MISSING_KEYS:
            raise CommandError(f"先に、case_keys new の鍵を {settings.KEY_FILES['CASE_KEYS']} に保存してください。")
        bind_ward_keys()
        self.stdout.write(f"現在の鍵で運用を続けます。開けない案件の鍵：{count_undecryptable():,}件")


@transaction.atomic
def _rewrap() -> int:
    """Re-encrypt every unerased case key and all other registered rows with the first key in `CASE_KEYS`, atomically.

    Returns the number of rows.
    """
    case_keys = list(CaseKey.objects.select_for_update().exclude(secret=None))
    for key in case_keys:
        try:
            key.rewrap()
        except WardKeyMissing as refusal:
            raise CommandError(f"{refusal}（{key}）どの鍵も再暗号化していません。") from refusal
    try:
        return len(case_keys) + rewrap_others()
    except WardKeyMissing as refusal:
        raise CommandError(f"{refusal}どの鍵も再暗号化していません。") from refusal
