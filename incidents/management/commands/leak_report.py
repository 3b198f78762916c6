"""漏えい等報告期限: by when a case has to be reported, and why (docs/commands.md)."""

import json
from argparse import ArgumentParser
from collections.abc import Sequence
from typing import Any

from django.core.management.base import CommandError

from nerima_core.common import breach_rules
from nerima_core.common.commands import ProjectCommand
from nerima_core.common.regime import Body
from nerima_core.common.wareki import format_date, parse

USAGE = 2
_WITHOUT_HEAD = (
    f"{breach_rules.GUIDELINE}：号に該当しない特定個人情報の漏えい等も報告します（日数の定めはありません）。"
)
_REMINDER = "特定個人情報を含む場合は、号に該当しなくても報告が必要です（--my-number）。"


class Command(ProjectCommand):
    """漏えい等報告期限を示す。 Exit codes: 0 done, 2 wrong call."""

    help = "知った日と、該当する号から、速報と確報の期限を法律ごとに示します（docs/commands.md）。"

    def add_arguments(self, parser: ArgumentParser) -> None:
        """The options of docs/commands.md."""
        parser.add_argument(
            "--known-on", required=True, metavar="DATE", help="事態を知った日（2023-12-01、R5.12.1 など）"
        )
        parser.add_argument(
            "--heads", nargs="*", default=[], metavar="HEAD", help=f"該当する号：{'、'.join(breach_rules.BY_CODE)}"
        )
        parser.add_argument(
            "--my-number", action="store_true", help="特定個人情報を含む（高度な暗号化等をしたものを除く）"
        )
        parser.add_argument(
            "--body", choices=Body.values, help="所管の区別（medical：病院・診療所、assembly：議会）。号を検査します"
        )
        parser.add_argument("--format", choices=["text", "json"], default="text", help="出力形式（初期値: text）")

    def handle(self, *args: Any, **options: Any) -> None:
        """Days as ISO 8601 in JSON; without a head nothing is owed: empty `why`, null days."""
        try:
            known = parse(options["known_on"])
        except ValueError as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        if known.start != known.end or known.start is None:
            raise CommandError(f"「{options['known_on']}」は日まで決まりません。", returncode=USAGE)
        if unknown := [code for code in options["heads"] if code not in breach_rules.BY_CODE]:
            known_codes = "、".join(breach_rules.BY_CODE)
            raise CommandError(
                f"「{'、'.join(unknown)}」という号はありません。指定できる号：{known_codes}", returncode=USAGE
            )
        heads = [breach_rules.BY_CODE[code] for code in options["heads"]]
        if options["body"]:
            _require_binding(heads, Body(options["body"]))
        try:
            found = breach_rules.clocks(known.start, heads)
        except breach_rules.NotYetLaw as refusal:
            raise CommandError(str(refusal), returncode=USAGE) from refusal
        is_in_force = known.start >= breach_rules.first_day(breach_rules.Law.MY_NUMBER)
        may_be_owed = is_in_force and all(clock.law != breach_rules.Law.MY_NUMBER for clock in found)
        by_guideline = may_be_owed and options["my_number"]
        if options["format"] == "json":
            data = _data(found)
            data["why"] += [_guideline_entry()] if by_guideline else []
            self.stdout.write(json.dumps(data, ensure_ascii=False, indent=2))
            return
        lines = _lines(found) + ([_WITHOUT_HEAD] if by_guideline else [])
        self.stdout.write("\n".join(lines) or "報告義務はありません。")
        if may_be_owed and not lines:
            self.stderr.write(_REMINDER)


def _require_binding(heads: Sequence[breach_rules.ReportCriterion], body: Body) -> None:
    laws = breach_rules.LAWS_OF[body]
    if foreign := "、".join(head.code for head in heads if head.law not in laws):
        usable = "、".join(head.code for head in breach_rules.REPORT_CRITERIA if head.law in laws)
        why = breach_rules.ARTICLE_68_EXEMPTIONS.get(body, "")
        raise CommandError(f"「{foreign}」は、この所管には使えません。{why}指定できる号：{usable}", returncode=USAGE)


def _guideline_entry() -> dict[str, Any]:
    law = breach_rules.Law.MY_NUMBER.label
    return {"law": law, "heads": [], "prompt_by": None, "final_by": None, "basis": breach_rules.GUIDELINE}


def _data(found: Sequence[breach_rules.Clock]) -> dict[str, Any]:
    first = min(found, key=lambda clock: clock.final_by, default=None)
    return {
        "prompt_by": [day.isoformat() for day in first.prompt_by] if first else None,
        "final_by": first.final_by.isoformat() if first else None,
        "why": [
            {
                "law": clock.law.label,
                "heads": [head.code for head in clock.heads],
                "prompt_by": [day.isoformat() for day in clock.prompt_by],
                "final_by": clock.final_by.isoformat(),
            }
            for clock in found
        ],
    }


def _lines(found: Sequence[breach_rules.Clock]) -> list[str]:
    return [
        f"{clock.law.label}（{'、'.join(head.article for head in clock.heads)}）："
        f"速報は{format_date(clock.prompt_by[0])}から{format_date(clock.prompt_by[1])}まで、"
        f"確報は{format_date(clock.final_by)}まで（{clock.final_reason}）"
        for clock in found
    ]
