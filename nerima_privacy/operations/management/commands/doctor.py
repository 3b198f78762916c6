"""The `doctor` command (導入状態の診断), which diagnoses the installation. See docs/guide.md."""

import json
import sys
from argparse import ArgumentParser
from dataclasses import asdict
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError
from django.core.validators import validate_email

from nerima_privacy.operations.diagnosis import report


class Command(BaseCommand):
    """The command that runs all installation checks and prints their results.

    Exit codes: 0 no error (there may be warnings), 1 an error, 2 invalid arguments.
    """

    help = "設定、パッケージ、鍵、データベース、プロキシ、メール、一括処理、バックアップを診断し、対処方法を示します。"
    requires_system_checks = []  # it must report the problems that system checks would stop it for

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--test-mail", default="", metavar="ADDRESS", help="この宛先にテストメールを1通送信する")
        parser.add_argument("--format", choices=["text", "json"], default="text")

    def handle(self, *args: Any, **options: Any) -> None:
        """Run the installation checks, print a line for each, and exit with 1 if any found an error.

        With `--format json` the output is {"version", "checks": [{"code", "subject", "state", "messages"}]}.
        """
        address = options["test_mail"]
        if address:
            _require_address(address)
        results = list(report.results(report.installation_checks(address)))
        if options["format"] == "json":
            whole = {"version": settings.RELEASE, "checks": [asdict(result) for result in results]}
            self.stdout.write(json.dumps(whole, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join([f"nerima-privacy {settings.RELEASE}", *map(str, results)]))
            if settings.MAIL_SERVER["host"] and any(
                result.code == "mail" and result.state != "error" for result in results
            ):
                self.stdout.write(_mail_note(address))
        if any(result.state == "error" for result in results):
            sys.exit(1)


def _require_address(address: str) -> None:
    try:
        validate_email(address)
    except ValidationError:
        message = "--test-mail には、sato@example.jp のようにメールアドレスを1つ指定してください。"
        raise CommandError(message, returncode=2) from None


def _mail_note(address: str) -> str:
    if address:
        return f"メールサーバーがテストメールを受け付けました。{address} の受信箱を確認してください。"
    return f"メールが実際に届くことは、{settings.MANAGE_COMMAND} doctor --test-mail 宛先 で確認できます。"
