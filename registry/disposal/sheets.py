"""廃棄の記録 as a sheet (print_sheet code `disposal`): what was destroyed, when, by whom, on which ground.

No such paper is among the sources: wording and ground are a row (`SheetLayout`).
"""

from collections.abc import Mapping
from typing import Any

from nerima_core.common.municipality import current
from nerima_core.common.wareki import format_date
from nerima_core.organization.paper_approvals import SKIPPED
from nerima_core.printing.sheets import Sheet
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, ItemStatus

CODE = "disposal"
_HEAD = ("ward", "year", "decided", "by", "count", "total")
_COLUMNS = ("place", "kind", "number", "title", "department", "finished", "years", "destroyed")


def values(disposal: Disposal) -> Mapping[str, Any]:
    """ward, year, decided, by, count, each as it prints; items: [{name: text}], a name for each column."""
    written = disposal.history.filter(action="decide_disposal").earliest("history_id")
    reason = written.history_change_reason or ""
    items = disposal.items.filter(status=ItemStatus.DISPOSED).select_related("department__parent")
    emptied = sum(item.is_emptied for item in items)
    total = f"{emptied}件の文書について、「廃棄したもの」の欄のとおり" if emptied else "なし"
    rows = [_row(place, item) for place, item in enumerate(items, start=1)]
    return {
        "ward": current().name,
        "year": disposal.year_label,
        "decided": format_date(disposal.decided_on),
        "by": reason if SKIPPED in reason else "　".join(filter(None, (written.actor_department, written.actor_name))),
        "count": f"{len(rows)}件",
        "total": total,
        "is_nothing_destroyed": not emptied,
        "kinds": sorted({item.kind for item in items}),
        "items": rows,
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above)."""
    wording = layout["wording"]
    phrases, columns = wording["phrases"], _in_order(wording["columns"], _COLUMNS)
    head = [(label, values.get(name, "")) for name, label in _in_order(wording["labels"], _HEAD).items()]
    return {
        "sheet": {"code": layout["code"], "title": layout["title"], "form_label": layout["form_label"]},
        "lead": phrases.get("lead_nothing", phrases["lead"]) if values.get("is_nothing_destroyed") else phrases["lead"],
        "remains": [one["text"] for one in wording.get("remains", ()) if one["key"] in values.get("kinds", ())],
        "head": [*head, (phrases["basis_label"], phrases["basis"])],
        "columns": list(columns.items()),
        "rows": [[(name, row[name]) for name in columns] for row in values.get("items", [])],
        "end": phrases["end"],
    }


def _in_order(labels: Mapping[str, str], order: tuple[str, ...]) -> dict[str, str]:
    """PostgreSQL does not keep the order of a JSON object's keys."""
    return {name: labels[name] for name in order if name in labels}


def _row(place: int, item: DisposalItem) -> dict[str, str]:
    texts = f"暗号化した内容{item.texts}項目" if item.texts else ""
    kinds = "、".join(f"{label}{count}件" for label, count in sorted(item.destroyed_files.items()))
    files = f"ファイル{item.files}件" + (f"（{kinds}）" if kinds else "") if item.files else ""
    kept = f"。他の文書が使用しているファイル{item.kept_files}件は残る" if item.kept_files else ""
    kept += f"。{item.remains}" if item.remains else ""
    return {
        "place": str(place),
        "kind": item.kind_label,
        "number": item.number,
        "title": item.title,
        "department": item.department.full_name,
        "finished": format_date(item.finished_on),
        "years": item.years_words,
        "destroyed": ("、".join(filter(None, [texts, files])) or "なし（記録は残る）") + kept,
    }


SHEET = Sheet(
    code=CODE,
    title="廃棄の記録",
    template="disposal/_sheet_disposal.html",
    queryset=Disposal.objects.filter(status=DisposalStatus.DECIDED).order_by("pk").all,
    values=values,
    context=context,
    form_date=lambda disposal: disposal.decided_on,
    label=str,
    part_labels={
        "ward": "自治体の名称",
        "total": "廃棄したものの計",
        "lead_nothing": "前文（廃棄したものがない場合）",
        "remains": "廃棄後に残る内容",
    },
)
