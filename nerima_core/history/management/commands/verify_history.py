"""Verifies that the audit trail is unaltered, and that each tracked table matches it (docs/audit-trail.md)."""

import json
import sys
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from nerima_core.common.commands import ProjectCommand
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.history import keys
from nerima_core.history.anchors import Anchor, NotAnAnchor
from nerima_core.history.links import Link
from nerima_core.history.verification import verify


class Command(ProjectCommand):
    """Command that verifies the audit trail.

    Exit codes: 0 if it is intact, 1 if there are faults, 2 for wrong arguments or an invalid anchor.
    """

    help = "履歴が書き換えられていないか、台帳が履歴のとおりかを検証します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--anchor", type=Path, help="anchor_history が出力した検証用ハッシュ値を保管したファイル")
        parser.add_argument(
            "--go-on", action="store_true", help="検証用ハッシュ値（異常がなかった時点のもの）より後の署名のみ検証する"
        )
        parser.add_argument("--format", choices=["text", "json"], default="text")

    def handle(self, *args: Any, anchor: Path | None, **options: Any) -> None:
        """Print the faults one per line, or as JSON {"rows", "broken": [{"model", "row", "what"}]}.

        Exit with 1 if any.
        """
        if options["go_on"] and not anchor:
            raise CommandError("--go-on には --anchor が必要です。", returncode=2)
        faults = list(verify(_read(anchor) if anchor else None, go_on=options["go_on"], tell=self._tell))
        count = Link.objects.count()
        if options["format"] == "json":
            broken = [{"model": fault.table, "row": fault.row, "what": fault.what} for fault in faults]
            self.stdout.write(json.dumps({"rows": count, "broken": broken}, ensure_ascii=False, indent=2))
        else:
            for fault in faults:
                self.stdout.write(f"{fault.table}　{'' if fault.row is None else fault.row}　{fault.message}")
            self.stdout.write(f"履歴{count:,}件：{'異常なし' if not faults else f'{len(faults):,}件の異常'}")
        if faults:
            for line in [*filter(None, [keys.history_key_problem()]), *keys.warnings()]:
                self.stderr.write(f"注意：{line}")
            sys.exit(1)

    def _tell(self, count: int) -> None:
        if self.stderr.isatty():
            self.stderr.write(f"\r{count:,}件", ending="")


def _read(path: Path) -> Anchor:
    try:
        return Anchor.read(decode(path.read_bytes()).text)
    except TableError as refusal:  # its message gives advice about CSV files, which does not apply here
        raise CommandError(f"{path}：{NotAnAnchor()}", returncode=2) from refusal
    except (OSError, NotAnAnchor) as refusal:
        raise CommandError(f"{path}：{refusal}", returncode=2) from refusal
