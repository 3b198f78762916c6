"""墨塗りの検査: whether a PDF that is about to be handed out still holds what it hides (docs/redaction-check.md)."""

import json
import shutil
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from nerima_core.common import temp_files
from nerima_core.common.commands import ProjectCommand
from nerima_core.files import checks
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Finding

FOUND, USAGE = 1, 2
_OFFER = "--flatten 出力先.pdf で交付用の写しを作成し、全ページを目視で確認してください。"


class Command(ProjectCommand):
    """墨塗りしたPDFを検査する。 Exit codes: 0 nothing found or copy made, 1 something found, 2 not to be read."""

    help = "交付するPDFに、墨塗りの下の文字、隠れた層、文書の情報、添付などが残っていないかを検査します。"
    requires_system_checks = [*ProjectCommand.requires_system_checks, checks.TAG]

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The file and the form of the answer."""
        parser.add_argument("file", type=Path, metavar="FILE", help="検査するPDF")
        parser.add_argument("--format", choices=["text", "json"], default="text", help="出力形式（初期値: text）")
        parser.add_argument("--flatten", type=Path, metavar="OUT", help="各ページを画像にした交付用の写しを作成する")
        tone = parser.add_mutually_exclusive_group()
        tone.add_argument(
            "--colour", action="store_true", dest="in_colour", help="写しをカラーにする（初期値: グレー）"
        )
        tone.add_argument("--mono", "--g4", action="store_true", help="写しを白黒（CCITT G4）にして容量を小さくする")

    def handle(self, *args: Any, **options: Any) -> None:
        """Findings in the order of the pages; places in points from the lower left corner in JSON."""
        path: Path = options["file"]
        try:
            if options["flatten"]:
                self._flatten(path, options["flatten"], options["in_colour"], options["mono"], options["format"])
                return
            found = examine(path.name, path.read_bytes())
        except OSError as refusal:
            raise CommandError(f"「{path}」を読めません（{refusal.strerror}）。", returncode=USAGE) from refusal
        except FileRefused as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        if options["format"] == "json":
            answer: dict[str, Any] = {"findings": [_data(one) for one in found]}
            if any(one.is_unjudged for one in found):
                answer["advice"] = _OFFER
            self.stdout.write(json.dumps(answer, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(str, found)) or "見つかりませんでした。")
            if any(one.is_unjudged for one in found):
                self.stdout.write(_OFFER)
        if found:
            raise SystemExit(FOUND)

    def _flatten(self, source: Path, out: Path, in_colour: bool, mono: bool, form: str) -> None:
        """`out` appears whole and checked, or not at all."""
        from nerima_core.files.redaction.flattening import UnsafeRedaction, flatten

        if not out.parent.is_dir() or out.is_dir() or out.resolve() == source.resolve():
            raise CommandError(
                "--flatten には、元のPDFとは別のファイルを、存在するフォルダーに指定してください。", returncode=USAGE
            )
        with temp_files.folder() as folder:
            try:
                copy = flatten(source.name, source.resolve(strict=True), folder, colour=in_colour, mono=mono)
            except UnsafeRedaction as refusal:
                raise CommandError(str(refusal), returncode=FOUND) from refusal
            _publish(copy.pdf, out)
        words = f"{out} に写しを作成しました（{len(copy.pages)}ページ）。交付の前に、全ページを目視で確認してください。"
        answer = json.dumps({"findings": [], "copy": str(out), "pages": len(copy.pages)}, ensure_ascii=False, indent=2)
        self.stdout.write(answer if form == "json" else words)


def _publish(copy: Path, out: Path) -> None:
    """Write `out` under no name and name it when it is whole, so that a killed command leaves no part of it."""
    try:
        with temp_files.atomic_file(out, 0o666) as file, copy.open("rb") as source:
            shutil.copyfileobj(source, file)
    except OSError as refusal:
        raise CommandError(f"「{out}」に書き込めません（{refusal.strerror}）。", returncode=USAGE) from refusal


def _data(found: Finding) -> dict[str, Any]:
    box = found.box
    place = [round(side, 1) for side in (box.x0, box.y0, box.x1, box.y1)] if box else None
    return {
        "kind": found.kind.value,
        "page": found.page,
        "box": place,
        "place": found.place,
        "what": found.what,
    }
