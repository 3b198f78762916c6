"""グラフ運用状況 for everybody: an issued report in pictures, with the registers that are published."""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from incidents.duties.responsible_organs import organ_key
from incidents.publication import left_out
from nerima_core.common import fiscal_year
from nerima_core.common.chart_tables import COLUMNS, Cell, ChartLine, ChartTable, exported_label, rows
from nerima_core.common.wareki import format_date
from nerima_privacy.public.annual import find_report, issued_reports, told
from nerima_privacy.public.framing import answer_csv, answer_json, for_everybody, show, today
from nerima_privacy.public.open_data import licence
from nerima_privacy.public.registers import Register, open_today
from nerima_privacy.public.setting import Setting
from nerima_privacy.reports import errata
from nerima_privacy.reports.facts import STOCKS
from nerima_privacy.reports.models import CARRIED_FIGURES, AnnualReport
from nerima_privacy.reports.pictures import incidents_remark, total_picture, with_marks
from nerima_privacy.reports.provenance import MARK_KEYS, detail_mark, marked, printed_mark, section_of


def pictures(report: AnnualReport, known: Setting) -> list[ChartTable]:
    """What the report said when it was issued, and the published registers on the last day of its year."""
    said = told(report)
    return [_stocks(said), *_organs(report, known), *_days(said), *_incidents(said)]


def _stocks(said: Mapping[str, Any]) -> ChartTable:
    codes = [code for code in STOCKS if section_of(code) not in said.get("omitted", ())]
    lines = [ChartLine(CARRIED_FIGURES[code], [Cell(said["figures"].get(code))]) for code in codes]
    what = with_marks(f"{said['at_end']}現在", {CARRIED_FIGURES[code]: printed_mark(said, code) for code in codes})
    return ChartTable("stocks", "登録と記録", what, ["件数"], lines, adds_up=False)


def _organs(report: AnnualReport, known: Setting) -> Iterator[ChartTable]:
    """公表している帳簿 by 実施機関, as its lists show that day; none where nothing was published then."""
    day = fiscal_year.last_day(report.fiscal_year)
    found = {register: register.organs(register.rows(known, day), known) for register in open_today(known)}
    counted = {register: organs for register, organs in found.items() if organs}
    if not counted:
        return

    # A file names its 実施機関 as 練馬区長, and an activity as the chart of departments does: 区長.
    organ_of = {name: name and organ_key(name) for counts in counted.values() for name in counts}

    def cell(register: Register, organ: str) -> Cell:
        names = [name for name in counted[register] if organ_of[name] == organ] or [organ]
        number = sum(counted[register].get(name, 0) for name in names)
        if known.is_export or len(names) > 1:  # a list is narrowed by one name
            return Cell(number)
        asked = {"as_of": format_date(day, "short"), "organ": names[0]}
        return Cell(number, reverse("public_register", args=[register.code], query=asked))

    lines = [
        ChartLine(organ, [cell(register, organ) for register in counted]) for organ in sorted(set(organ_of.values()))
    ]
    columns = [register.label for register in counted]
    remark = "" if known.keeps_names else "その後に消除または廃止した記載は含みません。"
    yield ChartTable("organs", "公表している帳簿", f"{format_date(day)}現在、実施機関ごと", columns, lines, remark)


def _days(said: Mapping[str, Any]) -> Iterator[ChartTable]:
    """表3, where the ward has laid down its bands."""
    if not said["tables"]:
        total, mark = said["figures"].get("requests"), printed_mark(said, "requests")
        yield total_picture("requests", "開示等請求", said["label"], total, mark)
    for table in said["tables"][2:]:
        lines = [
            ChartLine(line["label"], [Cell(line["cells"][0][0])]) for part in table["parts"] for line in part["lines"]
        ]
        yield ChartTable(
            "requests", table["heading"], marked("開示等請求", detail_mark(said, "requests")), ["件数"], lines
        )


def _incidents(said: Mapping[str, Any]) -> Iterator[ChartTable]:
    """表6 by 種別 and by 原因, in its own words."""
    if said["incidents"] is None:
        total = said.get("carried_over", {}).get("incidents")
        yield total_picture("incidents", "事故", said["label"], total, printed_mark(said, "incidents"))
        return
    for key, heading in {"kind": "種別", "cause": "原因"}.items():
        found = Counter(row[key] for row in said["incidents"]["rows"])
        lines = [ChartLine(words, [Cell(number)]) for words, number in found.most_common()]
        remark = incidents_remark(bool(lines), said.get(left_out.KEY, ()))
        yield ChartTable(key, f"事故の{heading}", said["label"], ["件数"], lines, remark)


@for_everybody
def report_pictures(request: HttpRequest, year: int) -> HttpResponse:
    """グラフ運用状況: the pictures of an issued report."""
    known = today()
    report = find_report(year, known)
    context = {
        "current": "reports",
        "report": report,
        "pictures": pictures(report, known),
        "others": issued_reports(known).exclude(pk=report.pk).defer("printed"),
    }
    return show(request, "report_pictures", known, context)


@for_everybody
def report_csv(request: HttpRequest, year: int) -> HttpResponse:
    """グラフの数値のCSV (UTF-8 with BOM)."""
    known = today()
    found = rows(pictures(find_report(year, known), known))
    lines = ([column.value(row) for column in COLUMNS] for row in found)
    return answer_csv([column.label for column in COLUMNS], lines, f"annual-report-{year}")


@for_everybody
def report_json(request: HttpRequest, year: int) -> HttpResponse:
    """グラフの数値のJSON; what nobody knows is null."""
    known = today()
    report = find_report(year, known)
    content = {
        "ward": known.ward,
        "label": str(report),
        "fiscal_year": year,
        "issued_on": report.issued_on.isoformat(),
        "errata": [
            {
                "on": row.published_on.isoformat(),
                "place": row.place,
                "wrong": row.wrong,
                "right": row.right,
                "note": row.note,
            }
            for row in errata.in_effect(report)
        ],
        "licence": licence(known),
        "pictures": [
            {
                "code": picture.code,
                "label": exported_label(picture.heading),
                "about": picture.what,
                "columns": list(picture.columns),
                "rows": [
                    {"label": line.label, "values": [cell.number for cell in line.cells]} for line in picture.lines
                ],
            }
            for picture in pictures(report, known)
        ],
        **{key: value for key, value in told(report).items() if key in MARK_KEYS},
    }
    return answer_json(content)
