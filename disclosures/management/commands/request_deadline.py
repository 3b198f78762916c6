"""開示等請求の期限: by when a request has to be decided, and why that day (docs/request-deadline.md)."""

import json
from argparse import ArgumentParser
from datetime import date
from typing import Any

from django.core.management.base import CommandError

from common.commands import ProjectCommand
from common.wareki import format_date, parse
from disclosures.kinds import RequestKind
from disclosures.models import TermPolicy
from disclosures.terms import Correction, Deadline, Facts, MassNotice, decision_deadline
from history.errors import DomainError

USAGE = 2


class Command(ProjectCommand):
    """開示等請求の期限を示す。 Exit codes: 0 done, 2 wrong call."""

    help = "請求の種類と、請求のあった日から、決定の期限とその理由を示します（docs/request-deadline.md）。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """What moves the deadline, each a day as people write it."""
        parser.add_argument("--kind", required=True, choices=RequestKind.values, help="請求の種類")
        parser.add_argument("--received-on", required=True, metavar="DATE", help="請求のあった日")
        parser.add_argument(
            "--correction", nargs="+", action="append", default=[], metavar="DATE",
            help="補正を求めた日と、補正された日（まだのときは求めた日だけ）。くり返し書けます",
        )  # fmt: skip
        parser.add_argument("--extended-on", metavar="DATE", help="延長を通知した日")
        parser.add_argument("--mass", nargs=2, metavar="DATE", help="期限の特例を通知した日と、残りの期限")
        parser.add_argument("--format", choices=["text", "json"], default="text", help="書き出す形式（初期値: text）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Days as ISO 8601 in JSON; null while a 補正 is open."""
        if any(len(days) > 2 for days in options["correction"]):
            raise CommandError("補正は、求めた日と補正された日の2つまでです。", returncode=USAGE)
        received = _day(options["received_on"])
        facts = Facts(
            received,
            [Correction(*map(_day, days)) for days in options["correction"]],
            _day(options["extended_on"]) if options["extended_on"] else None,
            MassNotice(*map(_day, options["mass"])) if options["mass"] else None,
        )
        try:
            policy = TermPolicy.objects.of(RequestKind(options["kind"]), received)
            found = decision_deadline(policy, facts)
        except DomainError as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        if options["format"] == "json":
            self.stdout.write(json.dumps(_data(found), ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(_lines(found)))


def _day(text: str) -> date:
    try:
        read = parse(text)
    except ValueError as refusal:
        raise CommandError(str(refusal), returncode=USAGE) from refusal
    if read.start is None or read.start != read.end:
        raise CommandError(f"「{text}」は日まで決まりません。", returncode=USAGE)
    return read.start


def _data(found: Deadline) -> dict[str, Any]:
    return {
        "day": found.day.isoformat() if found.day else None,
        "part_by": found.part_by.isoformat() if found.part_by else None,
        "why": [
            {"words": step.words, "article": step.article, "day": step.day.isoformat() if step.day else None}
            for step in found.steps
        ],
    }


def _lines(found: Deadline) -> list[str]:
    head = f"決定の期限：{format_date(found.day, 'weekday')}" if found.day else "決定の期限：まだ決まりません"
    return [head, found.why]
