"""台帳の取込み: files into a register from the command line (docs/import.md)."""

import json
import uuid
from argparse import ArgumentParser
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.text import name_key, parse_pk
from nerima_core.exchange import importing, registers, services
from nerima_core.exchange.applying import apply_run, check_run
from nerima_core.exchange.drafts import Outcome, Remark
from nerima_core.exchange.errors import ColumnsMissing
from nerima_core.exchange.importing import report, saved_mappings, unresolved_cells
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.importing.operations import Operation, OperationKind, Range
from nerima_core.exchange.importing.workbook_reader import ParsedImport
from nerima_core.exchange.options import OVERRIDABLE_EXCLUSIONS, Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.registers import Register
from nerima_core.exchange.resources import Checked, RegisterResource
from nerima_core.exchange.rows import RowLocation, RowNumber
from nerima_core.exchange.versioned import ID
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor, request_id
from nerima_core.organization.models import User

USAGE = 2
Files = Sequence[tuple[str, bytes]]


class Command(ProjectCommand):
    """台帳にファイルを取り込む。 Exit codes: 0 done, 1 refused or wrong rows (nothing is written), 2 wrong call."""

    help = "台帳に、CSV、ExcelまたはWordの表を取り込みます。誤りのある行が1つでもあれば、何も書き込みません。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """What the pages 列の対応 and 値の対応 ask."""
        labels = "、".join(f"{entry.code}（{entry.label}）" for entry in registers.every())
        add = parser.add_argument
        add("register", metavar="REGISTER", choices=registers.codes(), help=labels)
        add("file", metavar="FILE", type=Path, help="取り込むファイル（.csv、.xlsx、.xls、.ods、.docx）")
        add("more", metavar="FILE", type=Path, nargs="*", help="一緒に取り込むファイル")
        add("--dry-run", action="store_true", help="確認のみ行い、書き込まない")
        add("--as", dest="username", metavar="USERNAME", help="操作者として記録する利用者（初期値: システム）")
        add("--format", choices=["json"], default="json", help="出力形式（初期値: json）")
        add("--set", action="append", metavar="見出し=値", help="ファイルにない列の値を、全行に設定する")
        add("--map", action="append", metavar="ファイルの見出し=見出し", help="列の取込先。右を空にすると取り込まない")
        add("--match", action="append", metavar="見出し:ファイルの値=値", help="台帳にない値を読み替える")
        add(
            "--take",
            action="append",
            choices=[why.value for why in OVERRIDABLE_EXCLUSIONS],
            help="除外された行も取り込む",
        )
        add("--skip-sheet", action="append", metavar="シート名", help="このシートは読まない")
        add("--header-row", type=int, metavar="N", help="見出しの始まる行（初期値: 自動）")
        kinds = "、".join(f"{kind.value}（{kind.label}）" for kind in OperationKind)
        add("--apply", action="append", metavar="操作=[シート名!]範囲", help=f"表の操作：{kinds}")
        add("--undo", action="append", metavar="操作=[シート名!]範囲", help="自動で行われた操作を解除する")
        add("--correct", action="append", metavar="[シート名!]行:見出し=値", help="その行の値を修正する")
        add("--correct-alike", action="append", metavar="[シート名!]行:見出し=値", help="同じ値の行をすべて修正する")
        add("--accept", action="append", metavar="見出し", help="この列の確認事項を、読み取ったとおりとする")
        add("--strict", action="store_true", help="確認事項が1つでもあれば、取り込まない")
        ids = parser.add_mutually_exclusive_group()
        ids.add_argument("--own-ids", action="store_true", help="「管理番号」は自庁の番号で、取り込まない")
        ids.add_argument(
            "--correct-by-id", action="store_true", help="「管理番号」だけが同じ登録も、行の内容に訂正する"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Look at every row, and write them when all are right and it is no rehearsal."""
        register, actor = registers.get(options["register"]), _actor(options["username"])
        asked = _options(register, options)
        try:
            files = _files([options["file"], *options["more"]])
            services.require(actor, register)
            books = services.read_files(files)
            services.refuse_passwords(register, books)
            _, said = saved_mappings.recall(register, books, asked)
            found = importing.interpret(register, books, said)
            _require_named(found, options)
            _require_placed(found, asked)
            resource, checked = importing.check(register, found, options=said, today=timezone.localdate())
            answer = _answer(found, said, resource, checked, is_strict=options["strict"])
            if not options["dry_run"] and not answer["errors"] and checked.written:
                _write(register, files, replace(said, is_complete=True), actor)
        except ColumnsMissing as refusal:
            raise CommandError(f"{refusal}（--map ファイルの見出し=見出し、--set 見出し=値）") from refusal
        except (DomainError, TableError) as refusal:
            raise CommandError(str(refusal)) from refusal
        self.stdout.write(json.dumps(answer, ensure_ascii=False, indent=2))
        if answer["errors"]:
            raise SystemExit(1)


def _actor(username: str | None) -> Actor:
    if username is None:
        return SYSTEM
    user = User.objects.filter(username=username, is_active=True).first()
    if user is None:
        raise CommandError(f"「{username}」という利用者はいません。", returncode=USAGE)
    return user


def _files(paths: Sequence[Path]) -> Files:
    try:
        limits.check_files([path.stat().st_size for path in paths])
        return [(path.name, path.read_bytes()) for path in paths]
    except OSError as error:
        raise CommandError(f"{error.filename} を読めません（{error.strerror}）。", returncode=USAGE) from error


def _options(register: Register, options: dict[str, Any]) -> Options:
    headings = Headings([column for column in register.resource().columns if not column.readonly], {})

    def label(text: str) -> str:
        if found := headings.label_of(text):
            return found
        words = "、".join(headings.columns)
        raise CommandError(f"{register.label}に「{text}」という列はありません。列は：{words}", returncode=USAGE)

    values: dict[str, dict[str, str]] = {}
    for left, meant in _pairs(options, "match", "所管課:住宅係=住宅課"):
        heading, _, value = left.replace("：", ":").partition(":")
        values.setdefault(label(heading), {})[value] = meant
    columns = {old: label(new) if new else "" for old, new in _pairs(options, "map", "担当=所管課")}
    return Options(
        columns=({ID: ""} if options["own_ids"] else {ID: ID} if options["correct_by_id"] else {}) | columns,
        constants={label(heading): text for heading, text in _pairs(options, "set", "登録年月日=R5.4.1")},
        values=values,
        taken=options["take"] or [],
        skipped=options["skip_sheet"] or [],
        header_row=options["header_row"],
        corrects=options["correct_by_id"],
        is_unattended=True,
        operations=[*_operations(options, "undo"), *_operations(options, "apply")],
        corrections=[*_corrections(options, "correct_alike", label), *_corrections(options, "correct", label)],
        accepted=[headings.label_of(text) or text for text in options["accept"] or ()],
    )


def _operations(options: dict[str, Any], name: str) -> Iterator[dict[str, Any]]:
    for kind, where in _pairs(options, name, "carry=B"):
        sheet, _, cells = where.rpartition("!")
        if kind not in OperationKind.values:
            raise CommandError(
                f"「{kind}」という操作はありません。操作は：{'、'.join(OperationKind.values)}", returncode=USAGE
            )
        try:
            yield Operation(kind, Range.parse(cells), sheet, undoes=name == "undo").as_json()
        except ValueError as error:
            raise CommandError(str(error), returncode=USAGE) from error


def _corrections(options: dict[str, Any], name: str, label: Callable[[str], str]) -> Iterator[dict[str, Any]]:
    for left, text in _pairs(options, name, "5:登録年月日=R3.4.1"):
        where, _, heading = left.replace("：", ":").rpartition(":")
        sheet, _, row = where.rpartition("!")
        if (number := parse_pk(row)) is None:
            raise CommandError("修正する行は、5:登録年月日=R3.4.1 のように番号で指定してください。", returncode=USAGE)
        yield {"sheet": sheet, "row": number, "column": label(heading), "text": text, "alike": name != "correct"}


def _pairs(options: dict[str, Any], name: str, example: str) -> Iterator[tuple[str, str]]:
    for text in options[name] or ():
        left, sign, right = text.partition("=" if "=" in text else "＝")
        if not sign or not left.strip():
            flag = f"--{name.replace('_', '-')}"
            raise CommandError(f"{flag} は「=」でつないで指定してください（例：{flag} {example}）。", returncode=USAGE)
        yield left.strip(), right.strip()


def _require_named(found: ParsedImport, options: dict[str, Any]) -> None:
    """A misspelt heading or sheet would change nothing, unnoticed."""
    known = {name_key(text) for heading, source in found.sources.items() for text in (heading, source.parts[-1])}
    for heading, _ in _pairs(options, "map", ""):
        if name_key(heading) not in known:
            words = "、".join(found.sources)
            raise CommandError(f"ファイルに「{heading}」という見出しはありません。見出しは：{words}", returncode=USAGE)
    for name in options["skip_sheet"] or ():
        if name not in found.sheets:
            raise CommandError(
                f"「{name}」というシートは読んでいません。シートは：{'、'.join(found.sheets)}", returncode=USAGE
            )


def _require_placed(found: ParsedImport, asked: Options) -> None:
    """As `_require_named`, for the sheets of operations and the rows of corrections."""
    sheets = [layout.name for layout in found.layouts]
    for name in {one.get("sheet", "") for one in asked.operations} - {"", *sheets}:
        raise CommandError(f"「{name}」というシートはありません。シートは：{'、'.join(sheets)}", returncode=USAGE)
    places = {(record.place.sheet, record.place.number) for record in found.records} if asked.corrections else set()
    for place in {(one["sheet"], one["row"]) for one in asked.corrections} - places:
        raise CommandError(f"{RowLocation(*place)}行目から始まる登録はありません。", returncode=USAGE)


def _write(register: Register, files: Files, options: Options, actor: Actor) -> None:
    """As the page does it, with the look of this moment."""
    (name, content), *more = files
    with request_id(uuid.uuid4().hex):
        run = services.begin_import(register, name=name, content=content, more=more, options=options, actor=actor)
        run = check_run(run, actor=actor, today=timezone.localdate())
        apply_run(services.claim(run, actor=actor), actor=actor)


def _row(where: RowLocation | int) -> dict[str, Any]:
    place = where.place if isinstance(where, RowNumber) else where
    if isinstance(place, int):
        return {"row": place}
    return {"row": place.number} | ({"sheet": place.sheet} if place.sheet else {})


def _asked(where: RowLocation | int, question: Question) -> dict[str, Any]:
    return question.as_json(0) | _row(where)


def _remarked(where: int, remark: Remark) -> dict[str, Any]:
    facts = {
        name: value.place.number if isinstance(value, RowNumber) else value for name, value in remark.facts.items()
    }
    return {**_row(where), "column": remark.column, "message": remark.message} | facts


def _refuse_all(checked: Checked, columns: list[Question]) -> None:
    """--strict: every question makes the rows wrong that it is about."""
    for draft in checked.drafts:
        for question in draft.questions:
            if not question.is_risky:
                draft.refuse(question)
        for question in columns:
            if question.column in draft.record.unplaced:
                draft.refuse(question)


def _answer(
    found: ParsedImport, options: Options, resource: RegisterResource, checked: Checked, *, is_strict: bool
) -> dict[str, Any]:
    columns = report.column_questions(found, options)
    loose = [_asked(one.place, one.question) for one in found.loose if not one.question.is_risky]  # else in its rows
    questions = [_asked(draft.line, one) for draft in checked.drafts for one in unresolved_cells.draft_questions(draft)]
    questions += [*loose, *(_asked(0, question) for question in columns)]
    if is_strict:
        _refuse_all(checked, columns)
    remarks = [_remarked(draft.line, remark) for draft in checked.drafts for remark in draft.remarks]
    omitted = [
        {
            **_row(one.place),
            "column": "",
            "message": f"取り込みません（{one.why.label}）：{one.text}",
            "left_out": one.why,
        }
        for one in found.omitted
    ]
    notes = [*remarks, *omitted, *(_remarked(0, note) for note in report.notes(found, options))]
    told = {(note["row"], note.get("sheet"), note["column"], note["message"]) for note in notes}
    notes += [one for one in questions if (one["row"], one.get("sheet"), one["column"], one["message"]) not in told]
    return {
        "encoding": found.encoding,
        "rows": len(checked.drafts),
        **{outcome.value: checked.count(outcome) for outcome in Outcome},
        "errors": [
            {**_row(draft.line), "column": fault.column, "value": fault.value, "message": fault.message}
            for draft in checked.drafts
            for fault in draft.faults
        ]
        + [one | {"value": ""} for one in loose if is_strict],
        "notes": notes,
        "questions": questions,
        "read": [{**_row(draft.line), "values": resource.values_of(draft)} for draft in checked.drafts],
        "left_aside": found.left_aside,
    }
