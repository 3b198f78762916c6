"""台帳の取込み: files into a register from the command line (docs/import.md)."""

import json
import uuid
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils import timezone

from common.commands import ProjectCommand
from common.released import as_released
from common.tables import limits
from common.tables.shapes import TableError
from common.text import name_key
from exchange import importing, registers, remembering, services
from exchange.applying import apply_run, check_run
from exchange.drafts import Outcome
from exchange.errors import ColumnsMissing
from exchange.reading import report
from exchange.reading.headings import Headings
from exchange.reading.options import TAKEABLE, Options
from exchange.reading.shapes import Line, Place
from exchange.reading.understanding import Understood
from exchange.registers import Register
from exchange.resources import Checked, RegisterResource
from exchange.versioned import ID
from history.errors import DomainError
from history.writing import SYSTEM, Actor, request_id
from organization.models import User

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
        add("--take", action="append", choices=[why.value for why in TAKEABLE], help="除外された行も取り込む")
        add("--skip-sheet", action="append", metavar="シート名", help="このシートは読まない")
        add("--header-row", type=int, metavar="N", help="見出しの始まる行（初期値: 自動）")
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
            _, said = remembering.recall(register, books, asked)
            found = importing.interpret(register, books, said)
            _require_named(found, options)
            resource, checked = importing.check(register, found, options=said, today=timezone.localdate())
            answer = _answer(found, said, resource, checked)
            if not options["dry_run"] and not checked.count(Outcome.WRONG) and checked.written:
                _write(register, files, replace(said, is_complete=True), actor)
        except ColumnsMissing as refusal:
            raise CommandError(f"{refusal}（--map ファイルの見出し=見出し、--set 見出し=値）") from refusal
        except (DomainError, TableError) as refusal:
            raise CommandError(str(refusal)) from refusal
        self.stdout.write(json.dumps(answer, ensure_ascii=False, indent=2))
        if checked.count(Outcome.WRONG):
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
    )


def _pairs(options: dict[str, Any], name: str, example: str) -> Iterator[tuple[str, str]]:
    for text in options[name] or ():
        left, sign, right = text.partition("=" if "=" in text else "＝")
        if not sign or not left.strip():
            raise CommandError(
                f"--{name} は「=」でつないで指定してください（例：--{name} {example}）。", returncode=USAGE
            )
        yield left.strip(), right.strip()


def _require_named(found: Understood, options: dict[str, Any]) -> None:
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


def _write(register: Register, files: Files, options: Options, actor: Actor) -> None:
    """As the page does it, with the look of this moment."""
    (name, content), *more = files
    with request_id(uuid.uuid4().hex):
        run = services.begin_import(register, name=name, content=content, more=more, options=options, actor=actor)
        run = check_run(run, actor=actor, today=timezone.localdate())
        apply_run(services.claim(run, actor=actor), actor=actor)


def _row(where: Place | int) -> dict[str, Any]:
    place = where.place if isinstance(where, Line) else where
    if isinstance(place, int):
        return {"row": place}
    return {"row": place.number} | ({"sheet": place.sheet} if place.sheet else {})


def _answer(found: Understood, options: Options, resource: RegisterResource, checked: Checked) -> dict[str, Any]:
    remarks = [
        {**_row(draft.line), "column": remark.column, "message": as_released(remark.message)}
        | {name: value.place.number if isinstance(value, Line) else value for name, value in remark.facts.items()}
        for draft in checked.drafts
        for remark in draft.remarks
    ]
    omitted = [
        {
            **_row(one.place),
            "column": "",
            "message": f"取り込みません（{one.why.label}）：{one.text}",
            "left_out": one.why,
        }
        for one in found.omitted
    ]
    return {
        "encoding": found.encoding,
        "rows": len(checked.drafts),
        **{outcome.value: checked.count(outcome) for outcome in Outcome},
        "errors": [
            {**_row(draft.line), "column": fault.column, "value": fault.value, "message": as_released(fault.message)}
            for draft in checked.drafts
            for fault in draft.faults
        ],
        "notes": [*remarks, *omitted, *({"row": 0, **note._asdict()} for note in report.notes(found, options))],
        "read": [{**_row(draft.line), "values": resource.values_of(draft)} for draft in checked.drafts],
        "left_aside": found.left_aside,
    }
