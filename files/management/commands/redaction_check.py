"""墨塗りの検査: whether a PDF that is about to be handed out still holds what it hides (docs/redaction-check.md)."""

import json
import tempfile
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from common.commands import ProjectCommand
from common.released import as_released
from files import checks
from files.errors import FileRefused
from files.redaction import examine
from files.redaction.findings import Finding

FOUND, USAGE = 1, 2


class Command(ProjectCommand):
    """墨塗りしたPDFを検査する。 Exit codes: 0 nothing found or copy made, 1 something found, 2 not to be read."""

    help = "交付するPDFに、墨塗りの下の文字、隠れた層、文書の情報、添付などが残っていないかを検査します。"
    requires_system_checks = [*ProjectCommand.requires_system_checks, checks.TAG]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The file and the form of the answer."""
        parser.add_argument("file", type=Path, metavar="FILE", help="検査するPDF")
        parser.add_argument("--format", choices=["text", "json"], default="text", help="出力形式（初期値: text）")
        parser.add_argument("--flatten", type=Path, metavar="OUT", help="各ページを画像にした交付用の写しを作成する")
        parser.add_argument(
            "--colour", action="store_true", dest="in_colour", help="写しをカラーにする（初期値: グレー）"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Findings in the order of the pages; places in points from the lower left corner in JSON."""
        path: Path = options["file"]
        try:
            if options["flatten"]:
                self._flatten(path, options["flatten"], options["in_colour"], options["format"])
                return
            found = examine(path.name, path.read_bytes())
        except OSError as refusal:
            raise CommandError(f"「{path}」を読めません（{refusal.strerror}）。", returncode=USAGE) from refusal
        except FileRefused as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        if options["format"] == "json":
            answer = {"findings": [_data(one) for one in found]}
            self.stdout.write(json.dumps(answer, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(str, found)) or "見つかりませんでした。")
        if found:
            raise SystemExit(FOUND)

    def _flatten(self, source: Path, out: Path, in_colour: bool, form: str) -> None:
        """`out` appears whole and checked, or not at all."""
        from files.redaction.flattening import UnsafeRedaction, flatten

        if not out.parent.is_dir() or out.is_dir() or out.resolve() == source.resolve():
            raise CommandError(
                "--flatten には、元のPDFとは別のファイルを、存在するフォルダーに指定してください。", returncode=USAGE
            )
        with tempfile.TemporaryDirectory(dir=out.parent) as folder:
            try:
                copy = flatten(source.name, source.resolve(strict=True), Path(folder).resolve(), colour=in_colour)
            except UnsafeRedaction as refusal:
                raise CommandError(str(refusal), returncode=FOUND) from refusal
            copy.pdf.replace(out)
        words = f"{out} に写しを作成しました（{len(copy.pages)}ページ）。交付の前に、全ページを目視で確認してください。"
        answer = json.dumps({"findings": [], "copy": str(out), "pages": len(copy.pages)}, ensure_ascii=False, indent=2)
        self.stdout.write(answer if form == "json" else words)


def _data(found: Finding) -> dict[str, Any]:
    box = found.box
    place = [round(side, 1) for side in (box.x0, box.y0, box.x1, box.y1)] if box else None
    return {
        "kind": found.kind.value,
        "page": found.page,
        "box": place,
        "place": found.place,
        "what": as_released(found.what),
    }
