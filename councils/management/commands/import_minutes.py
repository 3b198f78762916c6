"""The command that imports existing minutes (会議要録) from a file. See docs/commands.md."""

import json
import re
import uuid
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.db import transaction

from councils.keeping import MINUTES
from councils.minutes.importing import Plan, plan_of
from councils.minutes.importing.datatypes import SUMMARY_LABEL, ImportIssue, Severity
from councils.minutes.importing.line_roles import Answers, LineRole, Value
from councils.minutes.importing.review import values_of
from councils.minutes.services.importing import UnknownMembers, import_minutes, keep_file, refusals_of
from nerima_core.common.commands import ProjectCommand
from nerima_core.exchange.questions import Question
from nerima_core.files.services import require_acceptable
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, request_id

USAGE = 2
_ROLES = {name: role for role in LineRole for name in (role.value, role.label)}
_VALUES = {name: value for value in Value for name in (value.value, value.label)}


class Command(ProjectCommand):
    """Import a meeting's minutes (会議要録) from a Word or text file.

    Exit codes: 0 success, 1 rejected (nothing is written), 2 usage error.
    """

    help = "会議要録（Word文書またはテキスト）を、会議・名簿・次第・資料・発言として取り込みます。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", metavar="FILE", type=Path, help="取り込むファイル（.docx、.txt）")
        parser.add_argument("--dry-run", action="store_true", help="確認のみ行い、登録しない")
        parser.add_argument("--add-members", action="store_true", help="名簿にない委員を名簿に追加する")
        parser.add_argument("--strict", action="store_true", help="未回答の質問が1つでもあれば取り込まない")
        for flag, shape, words in (
            ("--role", "行=扱い", "行（12、12-20）の扱いを指定する"),
            ("--set", "項目=値", "ファイルの値の代わりに登録する値"),
            ("--text", "行=文字", "行の文字を修正する"),
            ("--accept", "行|項目|all", "質問に「このまま」と回答する"),
        ):
            parser.add_argument(flag, metavar=shape, action="append", default=[], help=words)
        parser.add_argument("--format", choices=["json"], default="json", help="出力形式（初期値: json）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Parse the minutes file, import it unless `--dry-run` is given, and print a JSON report."""
        path, answers = options["file"], _answers(options)
        given = {"actor": SYSTEM, "add_members": options["add_members"], "strict": options["strict"]}
        try:
            content = path.read_bytes()
        except OSError as error:
            raise CommandError(f"{path} を読み込めません（{error.strerror}）。", returncode=USAGE) from error
        try:
            plan = plan_of(content, answers)
            _require_lines(plan, options)
            require_acceptable(path.name, content, purpose=MINUTES)
            refusals = refusals_of(plan, **given) if options["dry_run"] else []
            if not options["dry_run"]:
                with request_id(uuid.uuid4().hex), transaction.atomic():
                    import_minutes(keep_file(path.name, content, actor=SYSTEM), answers=answers, **given)
        except DomainError as refusal:
            raise CommandError(str(refusal), returncode=1) from refusal
        self.stdout.write(json.dumps(_report(plan, refusals, options), ensure_ascii=False, indent=2))


def _answers(options: dict[str, Any]) -> Answers:
    answers = Answers(accepted=set(options["accept"]))
    for rows, name in _pairs(options, "role"):
        answers.roles |= dict.fromkeys(_rows(rows), _one_of(_ROLES, name))
    for rows, text in _pairs(options, "text"):
        answers.texts |= dict.fromkeys(_rows(rows), text)
    answers.values = {_one_of(_VALUES, name): text for name, text in _pairs(options, "set")}
    return answers


def _pairs(options: dict[str, Any], flag: str) -> list[tuple[str, str]]:
    if wrong := [text for text in options[flag] if "=" not in text]:
        raise CommandError(f"--{flag} {wrong[0]} に「=」がありません。", returncode=USAGE)
    return [(name.strip(), value.strip()) for name, _, value in (text.partition("=") for text in options[flag])]


def _rows(text: str) -> range:
    found = re.fullmatch(r"(\d{1,6})(?:-(\d{1,6}))?", text)
    if found is None:
        raise CommandError(f"行「{text}」は、12 または 12-20 のように指定してください。", returncode=USAGE)
    return range(int(found[1]), int(found[2] or found[1]) + 1)


def _one_of(choices: dict[str, Any], name: str) -> Any:
    if name not in choices:
        raise CommandError(f"「{name}」は指定できません。指定できるもの：{'、'.join(choices)}", returncode=USAGE)
    return choices[name]


def _require_lines(plan: Plan, options: dict[str, Any]) -> None:
    """Raise CommandError if a `--role` or `--text` option matches no line of the file.

    The option would otherwise be ignored silently.
    """
    numbers = {line.number for line in plan.text.lines}
    for rows, _ in _pairs(options, "role") + _pairs(options, "text"):
        if numbers.isdisjoint(_rows(rows)):
            raise CommandError(f"{rows}行目は、空行か、ファイルにない行です。", returncode=USAGE)


def _item(doubt: ImportIssue) -> dict[str, Any]:
    return Question(doubt.column, doubt.question).as_json(doubt.line) | {"value": doubt.words}


def _report(plan: Plan, refusals: list[str], options: dict[str, Any]) -> dict[str, Any]:
    text = plan.text
    unknown = []
    if plan.unknown and not options["add_members"]:
        names = "、".join(map(str, plan.unknown))
        unknown = [_item(ImportIssue(0, names, str(UnknownMembers(plan.unknown)), column=Value.ATTENDEES.label))]
    summaries = sum(one.speaker == SUMMARY_LABEL for one in text.said)
    read = [(0, {Value(name).label: value for name, value in values_of(plan).items()})]
    read += [(item.line, {"議題": item.title, "説明担当課": item.presenter}) for item in text.items]
    read += [(one.line, {"発言者": one.speaker, "発言": one.text}) for one in text.said]
    return {
        "title": text.title,
        "held_on": text.held_on.isoformat() if text.held_on else None,
        "present": len(text.members),
        "absent": len(plan.findings.absent),
        "unknown_members": [str(name) for name in plan.unknown],
        "items": len(text.items),
        "papers": len(text.papers),
        "utterances": len(text.said) - summaries,
        "summaries": summaries,
        "doubts": [{"line": one.line, "words": one.words, "question": one.question} for one in plan.doubts],
        "questions": [*map(_item, plan.questions()), *unknown],
        "notes": [*map(_item, plan.doubts), *unknown],
        "errors": [*map(_item, plan.questions(Severity.OPEN if options["strict"] else Severity.RISKY)), *unknown],
        "refusals": refusals,
        "lines": [{"row": line.number, "role": line.role.value} for line in text.lines],
        "read": [{"row": row, "values": values} for row, values in read],
    }
