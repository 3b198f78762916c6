"""開示等請求の期限: by when a request has to be decided, and why that day (docs/commands.md)."""

import json
from argparse import ArgumentParser
from datetime import date
from typing import Any

from django.core.management.base import CommandError

from disclosures.deadlines.terms import (
    Correction,
    Deadline,
    Facts,
    MassNotice,
    application_deadline,
    decision_deadline,
    last_after_disclosure,
)
from disclosures.kinds import RequestKind
from disclosures.models import TermPolicy
from nerima_core.common.commands import ProjectCommand
from nerima_core.common.wareki import format_date, parse
from nerima_core.history.errors import DomainError

USAGE = 2
_PERSONS_TERMS = {
    "apply_by": ("開示の実施の申出の期限", "法第87条第4項"),
    "request_by": ("訂正請求・利用停止請求の期限", "法第90条第3項、第98条第3項"),
}


class Command(ProjectCommand):
    """開示等請求の期限を示す。 Exit codes: 0 done, 2 wrong call."""

    help = "請求の種類と、請求のあった日から、決定の期限とその理由を示します（docs/commands.md）。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """What moves the deadline, each a day as people write it."""
        parser.add_argument("--kind", required=True, choices=RequestKind.values, help="請求の種類")
        parser.add_argument("--received-on", required=True, metavar="DATE", help="請求のあった日")
        parser.add_argument(
            "--correction", nargs="+", action="append", default=[], metavar="DATE",
            help="補正を求めた日と、補正された日（未了のときは求めた日のみ）。複数指定できます",
        )  # fmt: skip
        parser.add_argument("--extended-on", metavar="DATE", help="延長を通知した日")
        parser.add_argument("--extension-days", metavar="N", help="延長する日数（初期値: 期限の方針の日数）")
        parser.add_argument("--notified-on", metavar="DATE", help="開示決定を通知した日（申出の期限を示します）")
        parser.add_argument(
            "--disclosed-on", metavar="DATE", help="開示を受けた日（訂正請求・利用停止請求の期限を示します）"
        )
        parser.add_argument("--mass", nargs=2, metavar="DATE", help="期限の特例を通知した日と、残りの期限")
        parser.add_argument("--format", choices=["text", "json"], default="text", help="出力形式（初期値: text）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Days as ISO 8601 in JSON; null while a 補正 is open."""
        if any(len(days) > 2 for days in options["correction"]):
            raise CommandError("補正は、求めた日と補正された日の2つまでです。", returncode=USAGE)
        received = _day(options["received_on"])
        days = None if options["extension_days"] is None else _number(str(options["extension_days"]))
        in_time = None if days is None else received  # the day of the notice does not move the deadline
        facts = Facts(
            received,
            [Correction(*map(_day, days)) for days in options["correction"]],
            _day(options["extended_on"]) if options["extended_on"] else in_time,
            MassNotice(*map(_day, options["mass"])) if options["mass"] else None,
            days,
        )
        try:
            policy = TermPolicy.objects.of(RequestKind(options["kind"]), received)
            found = decision_deadline(policy, facts)
            terms = _persons_terms(policy, received, options)
        except DomainError as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        if options["format"] == "json":
            self.stdout.write(json.dumps(_data(found, terms), ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(_lines(found, terms)))


def _day(text: str) -> date:
    try:
        read = parse(text)
    except ValueError as refusal:
        raise CommandError(str(refusal), returncode=USAGE) from refusal
    if read.start is None or read.start != read.end:
        raise CommandError(f"「{text}」は、年月日で指定してください。", returncode=USAGE)
    return read.start


def _number(text: str) -> int:
    if not text.isdecimal() or len(text) > 4:
        raise CommandError(f"延長する日数「{text}」は、1以上の整数で指定してください。", returncode=USAGE)
    return int(text)


def _persons_terms(policy: TermPolicy, received: date, options: dict[str, Any]) -> dict[str, date | None]:
    """The terms that were asked for, by their JSON keys; None where no policy limits them. Raises DomainError."""
    is_disclosure = policy.kind == RequestKind.DISCLOSURE
    terms = {}
    if options["notified_on"]:
        notified = _day(options["notified_on"])
        if not is_disclosure:
            raise CommandError("--notified-on は、開示請求（--kind disclosure）に指定します。", returncode=USAGE)
        if notified < received:
            raise CommandError("通知した日が、請求のあった日より前です。", returncode=USAGE)
        terms["apply_by"] = application_deadline(policy, notified)
    if options["disclosed_on"]:
        disclosed = _day(options["disclosed_on"])
        if disclosed < received if is_disclosure else disclosed > received:
            side = "前" if is_disclosure else "後"
            raise CommandError(f"開示を受けた日が、請求のあった日より{side}です。", returncode=USAGE)
        if options["notified_on"] and disclosed < notified:
            raise CommandError("開示を受けた日が、開示決定を通知した日より前です。", returncode=USAGE)
        following = TermPolicy.objects.of(RequestKind.CORRECTION, disclosed) if is_disclosure else policy
        terms["request_by"] = last_after_disclosure(following, disclosed)
    return terms


def _data(found: Deadline, terms: dict[str, date | None]) -> dict[str, Any]:
    return {
        "day": found.day.isoformat() if found.day else None,
        "part_by": found.part_by.isoformat() if found.part_by else None,
        "why": [
            {"words": step.words, "article": step.article, "day": step.day.isoformat() if step.day else None}
            for step in found.steps
        ],
        "is_statutory_maximum": found.is_statutory_maximum,
        "notes": list(found.notes),
        **{key: day.isoformat() if day else None for key, day in terms.items()},
    }


def _lines(found: Deadline, terms: dict[str, date | None]) -> list[str]:
    head = f"決定の期限：{format_date(found.day, 'weekday')}" if found.day else "決定の期限：未確定（補正待ち）"
    lines = [head, found.why, *found.notes]
    for key, day in terms.items():
        label, article = _PERSONS_TERMS[key]
        lines.append(f"{label}：{format_date(day, 'weekday')}（{article}）" if day else f"{label}：定めがありません")
    return lines
