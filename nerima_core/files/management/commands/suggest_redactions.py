"""The command that suggests redactions (墨塗りの候補) for files, without a case (docs/suggest-redactions.md)."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from nerima_core.common.commands import ProjectCommand
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.files import checks
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.files.redaction_engine.originals import page_sizes
from nerima_core.files.redaction_engine.page_reader import missing_extras, read_pages
from nerima_core.files.redaction_engine.suggestions import KnownParties, SuggestionKind, suggest

USAGE = 2
_PARTIES = {"requester", "staff", "office", "third_parties"}


class Command(ProjectCommand):
    """Prints redaction suggestions for the given files, and reports unreadable pages on stderr.

    If a file is rejected, it prints no suggestions and exits with code 2.
    """

    help = "PDF・JPEG・TIFFから、墨塗りの候補（氏名、住所、電話番号など）を出力します。"
    requires_system_checks = [*ProjectCommand.requires_system_checks, checks.TAG]

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="原本")
        parser.add_argument("--case", type=Path, help="請求者、職員、第三者の氏名などを記載したJSONファイル")
        parser.add_argument("--format", choices=["text", "json"], default="text", help="出力形式（初期値: text）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Print the redaction suggestions as text or JSON, with one entry for each box of a suggestion.

        The JSON gives the boxes in points from the top left.
        """
        paths: list[Path] = list(dict.fromkeys(options["files"]))
        if len({path.name for path in paths}) < len(paths):
            raise CommandError(
                "同じ名前のファイルがあります。名前を変更するか、別々に実行してください。", returncode=USAGE
            )
        try:
            known = _known(options["case"]) if options["case"] else KnownParties()
            counts = {path: len(page_sizes(path.read_bytes(), name=path.name)) for path in paths}
            for sentence in missing_extras():
                self.stderr.write(sentence)
            pages = [page for path, count in counts.items() for page in self._read(path, count)]
        except OSError as refusal:
            raise CommandError(
                f"「{refusal.filename}」を読めません（{refusal.strerror}）。", returncode=USAGE
            ) from None
        except FileRefused as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from None
        found: dict[str, list[dict[str, Any]]] = {path.name: [] for path in paths}
        for one in suggest([text for _, _, text in pages], known):
            name, number, _ = pages[one.page]
            found[name] += [{"page": number, "kind": one.kind.value, "text": one.text, "box": box} for box in one.boxes]
        self.stdout.write(json.dumps(found, ensure_ascii=False) if options["format"] == "json" else _lines(found))

    def _read(self, path: Path, count: int) -> Iterator[tuple[str, int, PageText]]:
        for number, text in enumerate(read_pages(path.read_bytes(), range(1, count + 1)), 1):
            if text.how == "unread":
                self.stderr.write(f"{path.name} {number}ページ：{text.reason}")
            yield path.name, number, text


def _lines(found: dict[str, list[dict[str, Any]]]) -> str:
    lines = [
        f"{name}\t{one['page']}ページ\t{SuggestionKind(one['kind']).label}\t{one['text']}"
        for name, entries in found.items()
        for one in entries
    ]
    return "\n".join([*lines, "候補には漏れがあります。全ページを目視で確認してください。"])


def _known(path: Path) -> KnownParties:
    try:
        case = json.loads(decode(path.read_bytes()).text)
    except TableError, ValueError:
        case = None
    if not isinstance(case, dict) or (case and not case.keys() & _PARTIES):
        keys = "、".join(sorted(_PARTIES))
        raise CommandError(f"「{path}」は、{keys} をキーとするJSON（UTF-8）で作成してください。", returncode=USAGE)
    staff = [case.get("staff"), case.get("office")]
    return KnownParties(_strings(case.get("requester")), _strings(staff), _strings(case.get("third_parties")))


def _strings(value: object) -> list[str]:
    """Return all the strings in a JSON value, however deeply they are nested."""
    if isinstance(value, dict | list):
        return [text for part in (value.values() if isinstance(value, dict) else value) for text in _strings(part)]
    return [value] if isinstance(value, str) else []
