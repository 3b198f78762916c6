"""検索: what the application finds, as data (docs/commands.md)."""

import json
from argparse import ArgumentParser
from datetime import date
from typing import Any

from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history.write_context import SYSTEM
from nerima_core.search import marking, queries
from nerima_core.search.models import SearchDocument


class Command(ProjectCommand):
    """検索する。 Exit code 0 also when nothing is found."""

    help = "台帳を検索します。既定では「システム」として、--public では公表している台帳のみを検索します。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The command's options."""
        parser.add_argument("text", metavar="TEXT", help="検索語（空白で区切ると、すべてを含むものを検索）")
        parser.add_argument("--format", choices=["json"], default="json", help="出力形式（初期値: json）")
        parser.add_argument("--public", action="store_true", help="公表している記載のみを検索する")

    def handle(self, *args: Any, **options: Any) -> None:
        """A list of {"kind", "id" (of the identity), "title", "passage"}, best first, at most 1,000."""
        actor = None if options["public"] else SYSTEM
        found = queries.find(options["text"], actor=actor, size=queries.MOST)
        documents = found.documents
        today = timezone.localdate()
        lines = [
            {
                "kind": hit.kind,
                "id": hit.identity,
                "title": marking.title_on(documents[hit.id], today),
                "passage": _passage(documents[hit.id], found.query, today),
            }
            for hit in found.hits
        ]
        self.stdout.write(json.dumps(lines, ensure_ascii=False, indent=2))


def _passage(document: SearchDocument, query: Any, today: date) -> str:
    """The first line that holds what was looked for, else the title."""
    title = marking.title_on(document, today)
    lines = marking.passages(document, query, today, title)
    return f"{lines[0].label}：{lines[0].text}" if lines else title
