"""会議要録の取込み: an existing 要録 from the command line (docs/import-councils.md)."""

import json
import uuid
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.db import transaction

from common.commands import ProjectCommand
from common.released import as_released
from councils.importing import Plan, plan_of
from councils.keeping import MINUTES
from councils.services.importing import import_minutes, keep_file, refusals_of
from files.services import require_acceptable
from history.errors import DomainError
from history.writing import SYSTEM, request_id

USAGE = 2


class Command(ProjectCommand):
    """会議要録を取り込む。 Exit codes: 0 done, 1 refused (nothing is written), 2 wrong call."""

    help = "会議要録（Word文書またはテキスト）を、会議・名簿・次第・資料・発言として取り込みます。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The options of docs/import-councils.md."""
        parser.add_argument("file", metavar="FILE", type=Path, help="取り込むファイル（.docx、.txt）")
        parser.add_argument("--dry-run", action="store_true", help="確認のみ行い、登録しない")
        parser.add_argument("--add-members", action="store_true", help="名簿にない委員を名簿に追加する")
        parser.add_argument("--format", choices=["json"], default="json", help="出力形式（初期値: json）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Say what was understood, and take it over unless it is a rehearsal."""
        path = options["file"]
        try:
            content = path.read_bytes()
        except OSError as error:
            raise CommandError(f"{path} を読み込めません（{error.strerror}）。", returncode=USAGE) from error
        try:
            plan = plan_of(content)
            require_acceptable(path.name, content, purpose=MINUTES)
            if options["dry_run"]:
                plan.refusals = refusals_of(plan, actor=SYSTEM, add_members=options["add_members"])
            else:
                with request_id(uuid.uuid4().hex), transaction.atomic():
                    stored = keep_file(path.name, content, actor=SYSTEM)
                    import_minutes(stored, actor=SYSTEM, add_members=options["add_members"])
        except DomainError as refusal:
            raise CommandError(str(refusal), returncode=1) from refusal
        self.stdout.write(json.dumps(_answer(plan), ensure_ascii=False, indent=2))


def _answer(plan: Plan) -> dict[str, Any]:
    text = plan.text
    return {
        "title": text.title,
        "held_on": text.held_on.isoformat(),
        "present": len(plan.present),
        "absent": len(plan.absent),
        "unknown_members": [str(name) for name in plan.unknown],
        "items": len(text.items),
        "papers": len(text.papers),
        "utterances": len(text.said),
        "doubts": [
            {"line": one.line, "words": one.words, "question": as_released(one.question)} for one in plan.doubts
        ],
        "refusals": [as_released(refusal) for refusal in plan.refusals],
    }
