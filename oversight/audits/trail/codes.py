"""Provides display text for the stored codes and JSON values of fields that have no `choices`."""

from collections.abc import Callable, Mapping
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import F

from incidents.public_explanation.versions import LABELS as PART_LABELS
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import REPORT_CRITERIA
from nerima_core.common.tables.decoding import LABELS as ENCODINGS
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds as paper_kinds
from nerima_core.exchange import registers
from nerima_core.exchange.importing.operations import Operation
from nerima_core.exchange.options import LeftOut
from nerima_core.exchange.rows import correction_label
from nerima_core.files import purposes
from nerima_core.files.gate.findings import Concealed
from nerima_core.history.verification import Fault
from nerima_core.organization.models import Role
from nerima_core.printing import catalog
from nerima_core.printing.models import SheetLayout
from oversight.audits.trail.registers import with_table_labels
from registry.disposal import kinds
from registry.records.models import Checklist, Paper
from registry.records.papers.composing import heading_of
from registry.records.review.checks import RULES

_ARTICLES = {head.code: head.article for head in REPORT_CRITERIA}
_OPTIONS = {
    "columns": "列の対応",
    "constants": "全行に設定する値",
    "values": "値の対応",
    "taken": "取り込む行",
    "skipped": "取り込まないシート",
    "header_row": "見出しの行",
    "corrects": "管理番号の登録を訂正",
    "is_remembered": "前回の対応を使用",
    "is_complete": "対応を指定済",
    "operations": "表の操作",
    "corrections": "値の修正",
    "accepted": "確認済の事項",
    "is_unattended": "コマンドで実行",
}
_ISSUE_OPTIONS = {
    "document_number": "文書番号",
    "issuer": "発出者",
    "note": "注記",
    "persons": "人数",
    "remark": "備考",
}


class Layouts:
    """A lazy cache of print layouts, for looking up the labels of paper sections and checklist items.

    Each table is read at most once.
    """

    @cached_property
    def _versions(self) -> list[SheetLayout]:
        return list(SheetLayout.objects.order_by(F("valid_from").asc(nulls_first=True)))

    def _parts(self, code: str, name: str) -> dict[str, Any]:
        """Return the entries of the layout's list `name` by key, merged from all versions of the layout.

        An old document may have a part that the newest version lacks.
        """
        return {part["key"]: part for one in self._versions if one.code == code for part in one.wording[name]}

    def latest(self, code: str) -> SheetLayout:
        """Return the newest version of the layout with this code."""
        return [one for one in self._versions if one.code == code][-1]

    @cached_property
    def _of_papers(self) -> dict[int, str]:
        return dict(Paper._base_manager.values_list("pk", "layout_code"))

    @cached_property
    def _of_checklists(self) -> dict[int, str]:
        return dict(Checklist._base_manager.values_list("pk", "layout_code"))

    def heading(self, paper: int, key: str, choices: Mapping[str, int]) -> str:
        """Return the heading of a paper's section without whitespace, or "body" (本文) if it has none."""
        sections = self._parts(self._of_papers[paper], "sections")
        return "".join(heading_of(sections[key], choices).split()) or "本文"

    def question(self, checklist: int, key: str) -> str:
        """Return the text of the checklist's question `key`."""
        return str(self._parts(self._of_checklists[checklist], "items")[key]["text"])

    def answer(self, checklist: int, code: str) -> str:
        """Return the label of an answer code in the checklist's layout."""
        return str(self.latest(self._of_checklists[checklist]).wording["answers"][code])


def listed(value: Any) -> str:
    """Format a JSON value as Japanese display text, with one line for each key of a dict. Keys are not translated."""
    if isinstance(value, bool):
        return "はい" if value else "いいえ"
    if isinstance(value, dict):
        return "\n".join(f"{key}：{_inline(item)}" for key, item in value.items())
    if isinstance(value, list):
        return "、".join(map(_inline, value))
    return "空欄" if value in (None, "") else str(value)


def _inline(value: Any) -> str:
    if isinstance(value, dict):
        return "、".join(f"{key} → {_inline(item)}" for key, item in value.items())
    return listed(value)


def _series(code: str) -> str:
    kind, _, number = code.partition(":")
    if kind == "term":
        return f"第{number}期"
    return fiscal_year.label(int(number)) if kind == "year" else {"all": "通し"}[code]


def _operations(stored: Any) -> str:
    return "、".join(str(Operation.of(one)) for one in stored)


def _options(options: Mapping[str, Any]) -> str:
    named = {**options, "taken": [LeftOut(code).label for code in options.get("taken", ())]}
    named["operations"] = _operations(options.get("operations", ()))
    named["corrections"] = [correction_label(one) + f"を「{one['text']}」に" for one in options.get("corrections", ())]
    named["accepted"] = options.get("accepted") and f"{len(options['accepted'])}件"
    return listed({_OPTIONS[key]: value for key, value in named.items() if value})


def _assignment(columns: Mapping[str, Any]) -> str:
    """Format a role assignment's role and period.

    The person and the department are omitted, because the access request's description (内容) shows them.
    """
    days = {"開始日": columns["valid_from"], "終了日の翌日": columns["valid_to"]}
    period = {label: format_date(date.fromisoformat(day)) for label, day in days.items() if day}
    return listed({"役割": Role(columns["role"]).label} | period)


def _verification_errors(stored: list[dict[str, Any]]) -> str:
    faults = with_table_labels(Fault(**one) for one in stored)
    return "\n".join(f"{fault.table}　{fault.row or ''}　{fault.message}" for fault in faults)


def _day(stored: str) -> str:
    return format_date(date.fromisoformat(stored))


def _draft_scope(scope: Mapping[str, Any]) -> str:
    documents = f"文書{len(scope['documents'])}件" if scope["documents"] else "文書の指定なし"
    if scope["leaves_rest"]:
        return f"{documents}（残りは後日決定）"
    return documents


def _issue_options(options: Mapping[str, object]) -> str:
    named = {label: options[key] for key, label in _ISSUE_OPTIONS.items() if key in options}
    if len(named) < len(options):
        named["その他"] = "保存値のとおり"
    return listed(named)


# (stored value, its history row, the layouts) → display text. An unknown code raises LookupError.
Namer = Callable[[Any, Any, Layouts], str]


def _by_value(name: Callable[[Any], object]) -> Namer:
    return lambda value, row, layouts: str(name(value))


def _layout(code: str, row: Any, layouts: Layouts) -> str:
    return layouts.latest(code).name


_REGISTER = _by_value(lambda code: registers.get(code).label)
# A snapshot of an issued document has thousands of values under English keys. The document shows them better.
_ISSUED = _by_value(lambda printed: "保存済（内容は保存値のとおり）")
_COUNT = _by_value(lambda rows: f"{len(rows)}件（内容は保存値のとおり）")

NAMERS: dict[str, Namer] = {
    "assessments.assessment.shown": _ISSUED,
    "audits.trailcheck.found": _by_value(_verification_errors),
    "councils.agendaitem.matter_keys": _COUNT,
    "councils.consultation.series": _by_value(_series),
    "councils.meeting.series": _by_value(_series),
    "councils.minutescorrection.before": _ISSUED,
    "disclosures.disclosurerequest.earlier_extensions": _by_value(
        lambda rows: "、".join(f"{_day(row['on'])}（{row['days']}日間）" for row in rows)
    ),
    "disclosures.letter.layout_code": _layout,
    "disclosures.outcome.draft_scope": _by_value(_draft_scope),
    "dispatches.dispatch.kind": _by_value(lambda code: paper_kinds.get(code).label),
    "dispatches.dispatch.made_from": _ISSUED,
    "dispatches.dispatch.options": _by_value(_issue_options),
    "dispatches.dispatch.returns": _by_value(lambda rows: "、".join(_day(row["returned_on"]) for row in rows)),
    "disposal.disposalitem.kind": _by_value(lambda code: kinds.get(code).label),
    "exchange.importmatching.accepted": _COUNT,
    "exchange.importmatching.operations": _by_value(_operations),
    "exchange.importmatching.register": _REGISTER,
    "exchange.importrun.encoding": _by_value(lambda code: ENCODINGS[code]),
    "exchange.importrun.options": _by_value(_options),
    "exchange.importrun.register": _REGISTER,
    "files.exposurereview.exposures": _by_value(lambda lines: "、".join(line["title"] for line in lines)),
    "files.fileinspection.findings": _by_value(lambda found: "\n".join(str(Concealed(**line)) for line in found)),
    "files.fileinspection.purpose": _by_value(lambda code: purposes.get(code).label),
    "files.keptpaper.sheet": _by_value(lambda code: catalog.get(code).title),
    "files.storedfile.purpose": _by_value(lambda code: purposes.get(code).label),
    "incidents.accountversion.asked": _COUNT,
    "incidents.accountversion.count_labels": _by_value(lambda labels: "、".join(labels.values())),
    "incidents.accountversion.facts": _ISSUED,
    "incidents.accountversion.no_names": _by_value("、".join),
    "incidents.accountversion.shown": _ISSUED,
    "incidents.accountversion.ticked_parts": _by_value(lambda parts: "、".join(PART_LABELS[part] for part in parts)),
    "incidents.dutyanswer.head": _by_value(lambda code: _ARTICLES[code]),
    "incidents.factrecord.coverage": _ISSUED,
    "incidents.factrecord.exemption": _ISSUED,
    "incidents.factrecord.facts": _ISSUED,
    "incidents.factrecord.settled_cause": _ISSUED,
    "incidents.incident.published_facts": _ISSUED,
    "incidents.incident.unaffected_coverage": _ISSUED,
    "incidents.incident.waived_updates": _by_value(
        lambda waivers: "\n".join(row["reason"] for row in waivers.values())
    ),
    "incidents.publicationpolicy.at_once_heads": _by_value(
        lambda codes: "、".join(_ARTICLES[code.strip()] for code in codes.split(","))
    ),
    "incidents.statementsection.key": lambda key, row, layouts: row.heading or "本文",
    "incidents.yearlytable.printed": _ISSUED,
    "file_register.cellcomment.cell": lambda key, row, layouts: row.label,
    "organization.accesschange.assignment": _by_value(_assignment),
    "printing.sheetlayout.code": _layout,
    "public.siteexport.pages": _ISSUED,
    "records.checkanswer.rule": _by_value(lambda code: RULES[code].name),
    "records.checklist.layout_code": _layout,
    "records.checklistanswer.answer": lambda code, row, layouts: layouts.answer(row.checklist_id, code),
    "records.checklistanswer.item": lambda key, row, layouts: layouts.question(row.checklist_id, key),
    "records.paper.heading_choices": lambda choices, row, layouts: "、".join(
        layouts.heading(row.id, key, choices) for key in choices
    ),
    "records.paper.layout_code": _layout,
    "records.papersection.key": lambda key, row, layouts: layouts.heading(row.paper_id, key, {}),
    "records.periodend.told": _by_value(lambda days: "、".join(f"{count}日前" for count in days)),
    "records.reviewcomment.field": lambda name, row, layouts: row.place or name,
    "registry.entryupdate.chosen": _COUNT,
    "registry.entryupdate.kept": _COUNT,
    "registry.planchange.members": _COUNT,
    "reports.annualreport.printed": _ISSUED,
    "reports.annualreport.texts": _by_value(lambda texts: "\n".join(texts.values())),
    "reports.registercompletion.from_year": _by_value(fiscal_year.label),
}
