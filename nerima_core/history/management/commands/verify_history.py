"""履歴の検証 (docs/audit-trail.md): is the trail what the application wrote, and each register what its trail says?"""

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
    """履歴を検証する。 Exit codes: 0 intact, 1 broken, 2 wrong call or an anchor that is none."""

    help = "履歴が書き換えられていないか、台帳が履歴のとおりかを検証します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """An anchor to hold the chain against, and the form of the answer."""
        parser.add_argument("--anchor", type=Path, help="anchor_history が出力した検証用ハッシュ値を保管したファイル")
        parser.add_argument(
            "--go-on", action="store_true", help="検証用ハッシュ値（異常がなかった時点のもの）より後の署名のみ検証する"
        )
        parser.add_argument("--format", choices=["text", "json"], default="text")

    def handle(self, *args: Any, anchor: Path | None, **options: Any) -> None:
        """What is broken, a line each, or as JSON {"rows", "broken": [{"model", "row", "what"}]}."""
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
    except TableError as refusal:  # its advice is for tables
        raise CommandError(f"{path}：{NotAnAnchor()}", returncode=2) from refusal
    except (OSError, NotAnAnchor) as refusal:
        raise CommandError(f"{path}：{refusal}", returncode=2) from refusal
