"""Sample values (様式の見本) for previewing a layout while it is edited, if its sheet has no sample of its own.

The values make every phrase print, so that a mistake is seen before it is saved. A form made of empty cells needs no
sample.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from typing import Any

from nerima_core.common import municipality
from nerima_core.printing import sheets
from nerima_core.printing.sheets import Layout, Values
from nerima_privacy.reports.texts import FIGURES

_DAY, _TEXT, _SECTION = "令和○年○月○日", "（見本）ここに内容が入ります。", "○○課"
_ITEM = {"number": "1", "mark": "", "title": "見本の案件について", "presenter": _SECTION, "papers": ["１", "２"]}
_PARTS = [{"numeral": "Ⅰ", "heading": "報告事項", "items": [_ITEM | {"is_closed": True}]}]
_MEETING = {"meeting": "第○回見本審議会", "day": _DAY, "starts": "午前10時", "place": "見本会議室", "parts": _PARTS}
_INCIDENT = {
    "number": 1,
    "kind": "誤送付",
    "month": "○年○月",
    "actor": "委託事業者",
    "summary": "（見本）通知書を別の人に送付した。",
    "figures": ["1名分", "1件"],
    "cause": "確認不足",
    "departments": [_SECTION],
}
_FIXED: dict[str, Values] = {
    "agenda": _MEETING,
    "convocation": _MEETING | {"body": "見本審議会", "office": _SECTION, "convened": _DAY, "reply_by": _DAY},
    "minutes": {
        "when": _DAY,
        "place": "見本会議室",
        "members": "○○会長、○○委員",
        "ward_side": "○○課長",
        "observers": "0名",
        "parts": _PARTS,
        "said": [{"speaker": "会長", "paragraphs": [_TEXT]}],
    },
    "meeting-paper": {"number": "１", "dated": _DAY, "senders": [_SECTION], "title": "見本の資料", "text": _TEXT},
    "amendment": {
        "title": "見本条例の一部改正について",
        "ordinance": "見本条例",
        "provisions": [("改正前の文", "改正後の文")],
    },
    "address-page": {"to_postcode": "000-0000", "to_address": "見本町1-2-3", "to_name": "見本　太郎　様"},
    "incident-table": {"year": "令和○年度", "rows": [_INCIDENT], "breaks": []},
}


def _statement(layout: Layout) -> Values:
    wording = layout["wording"]
    sections = [{"style": "prose", **one, "text": one.get("text") or _TEXT} for one in wording["sections"]]
    for one in sections:
        one["text"] = one["text"].replace("{law}", "（見本）根拠となる条項").replace("{harm}", "が漏えいしました")
    title = wording["phrases"].get("title", layout["title"])
    return {
        "day": date(2023, 4, 1),
        "title": title.replace("{title}", "見本の事故").replace("{data}", "保有個人情報"),
        "number": "見本第1号",
        "issuers": [_SECTION],
        "sections": sections,
    }


def _audit_paper(layout: Layout) -> Values:
    overview = layout["wording"]["texts"]["overview"].replace("{items}", "（見本）監査項目")
    return {**_statement(layout), "overview": overview, "results": _TEXT}


def _paper(layout: Layout) -> Values:
    wording = layout["wording"]
    return {
        "title": f"{wording['title_prefix']}見本の業務{wording.get('title_end', '')}",
        "sections": {one["key"]: one.get("default") or one.get("starter") or _TEXT for one in wording["sections"]},
    }


def _annual_report(layout: Layout) -> Values:
    return {
        "ward": municipality.last_read().name,
        "label": "令和○年度",
        "at_end": "令和○年3月末",
        "review_body": "見本審議会",
        "figures": {code: 0 for code, _ in FIGURES.values()},
        "reviews": [{"kind": "全項目評価", "rows": [{"name": "見本の事務", "departments": [_SECTION], "day": _DAY}]}],
    }


def _fixed(values: Values) -> Callable[[Layout], Values]:
    return lambda layout: values


def register() -> None:
    """Give printable forms (sheets) sample values for the template editor's preview, unless they have their own.

    Call once, after the other apps register their sheets.
    """
    samples: dict[str, Any] = {
        **{code: _fixed(values) for code, values in _FIXED.items()},
        **dict.fromkeys(("press-release", "incident-report", "incident-notice", "leak-report"), _statement),
        "audit-paper": _audit_paper,
        "paper": _paper,
        "annual-report": _annual_report,
        "request-form": lambda layout: {"ward": municipality.last_read().name},
    }
    for code, sample in samples.items():
        sheet = sheets.get(code)
        sheets.register(replace(sheet, sample=sheet.sample or sample))
