"""導入状態の診断 (docs/guide.md)."""

import json
import sys
from argparse import ArgumentParser
from dataclasses import asdict
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand

from operations.diagnosis import report


class Command(BaseCommand):
    """Exit codes: 0 no error (there may be warnings), 1 an error."""

    help = "設定、パッケージ、鍵、データベース、プロキシ、メール、一括処理、バックアップを診断し、対処方法を示します。"
    requires_system_checks = []  # it reports what they would stop it for

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The form of the output."""
        parser.add_argument("--format", choices=["text", "json"], default="text")

    def handle(self, *args: Any, **options: Any) -> None:
        """A line for each check, or JSON {"version", "checks": [{"code", "subject", "state", "messages"}]}."""
        results = list(report.results(report.INSTALLATION))
        if options["format"] == "json":
            whole = {"version": settings.RELEASE, "checks": [asdict(result) for result in results]}
            self.stdout.write(json.dumps(whole, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join([f"nerima-privacy {settings.RELEASE}", *map(str, results)]))
        if any(result.state == "error" for result in results):
            sys.exit(1)
