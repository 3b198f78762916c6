"""事故の年度別一覧: those that the ward has issued, as they were issued."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone

from incidents.models import YearlyTable
from incidents.publication import left_out
from incidents.publication import sheets as sheet
from nerima_core.common.municipality import localize
from nerima_core.printing import output, sheets
from nerima_privacy.public.framing import answer_csv, answer_json, for_everybody, inline_pdf, show, today
from nerima_privacy.public.open_data import licence

COLUMNS = {  # released
    "number": "番号",
    "kind": "種別",
    "month": "発生した月（令和は省略）",
    "actor": "起こした者（区の職員のときは空欄）",
    "summary": "内容",
    "figures": "影響のあった数",
    "cause": "原因",
    "departments": "所管",
}


def issued_tables() -> QuerySet[YearlyTable]:
    """公表した年度の表, newest year first."""
    return YearlyTable.objects.as_of(timezone.localdate()).filter(printed__isnull=False)


@for_everybody
def incident_year(request: HttpRequest, year: int) -> HttpResponse:
    """年度の表: every cause in words, since a screen has no pages; the PDF is the paper."""
    table = _find(year)
    layout = sheets.layout_for(sheets.get(sheet.CODE), table, today=timezone.localdate()).as_mapping()
    told = {**sheet.values(table), "breaks": [], "in_full": True}
    return show(request, "incident_year", today(), {"table": table, **sheet.context(told, layout)})


@for_everybody
def incident_year_pdf(request: HttpRequest, year: int) -> HttpResponse:
    """年度の表の印刷."""
    content = output.print_one(sheets.get(sheet.CODE), _find(year), timezone.localdate(), True)
    return inline_pdf(content, f"incidents-{year}")


@for_everybody
def incident_year_csv(request: HttpRequest, year: int) -> HttpResponse:
    """年度の表のCSV (UTF-8 with BOM)."""
    rows = ([_cell(row[key]) for key in COLUMNS] for row in sheet.values(_find(year))["rows"])
    return answer_csv([localize(label) for label in COLUMNS.values()], rows, f"incidents-{year}")


@for_everybody
def incident_year_json(request: HttpRequest, year: int) -> HttpResponse:
    """年度の表のJSON."""
    table, known = _find(year), today()
    content = {
        "ward": known.ward,
        "label": str(table),
        "fiscal_year": year,
        "issued_on": table.issued_on.isoformat(),
        "corrections": sheet.values(table).get("corrections", []),
        "left_out": sheet.values(table).get(left_out.KEY),
        "licence": licence(known),
        "labels": {key: localize(label) for key, label in COLUMNS.items()},
        "rows": sheet.values(table)["rows"],
    }
    return answer_json(content)


def _cell(value: Any) -> str:
    return "、".join(value) if isinstance(value, list) else str(value)


def _find(year: int) -> YearlyTable:
    return get_object_or_404(issued_tables(), fiscal_year=year)
