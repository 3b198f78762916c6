"""図で見る運用状況: a year of the registers in pictures, each beside the table of its figures."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date

from django.db.models import Count
from django.urls import reverse

from disclosures.statistics.behind import DAYS, Figure
from disclosures.statistics.printed import headings
from disclosures.statistics.reading import figures_of
from disclosures.statistics.tables import Figures
from incidents.cases import narrowing
from incidents.models import Incident, YearlyTable
from incidents.publication import left_out, yearly
from nerima_core.common import fiscal_year
from nerima_core.common.chart_tables import UNKNOWN, Cell, ChartLine, ChartTable
from nerima_core.common.wareki import format_date
from nerima_core.organization import features
from nerima_core.organization.models import Department, DepartmentKind
from nerima_privacy.reports.holdings import REGISTERS, Holding, Register, holdings
from nerima_privacy.reports.models import ReportedRegister
from nerima_privacy.reports.provenance import CARRIED_OVER, PROVISIONAL, Declarations, Provenance, marked
from registry.records.proposals import pace
from registry.records.register_changes.events import Event
from registry.records.sheets.kinds import KINDS

# 案件の決定までの日数: the council meets every month or two. The last band has no end.
_BANDS = {30: "30日まで", 60: "31日から60日まで", 90: "61日から90日まで"}
_LONGER, _PENDING = "91日以上", "手続中"
_UNKNOWN = f"登録がなく、数は{UNKNOWN}です。"
_MOVED = (Event.NEW, Event.CHANGED, Event.ENDED)  # 年度の動き

_REPORTED = {
    "activities": ReportedRegister.ACTIVITIES,
    "files": ReportedRegister.FILES,
    "outsourcing": ReportedRegister.OUTSOURCINGS,
    "out-of-purpose": ReportedRegister.USES,
    "provision": ReportedRegister.PROVISIONS,
    "linkage": ReportedRegister.LINKAGES,
}


def pictures(year: int, today: date) -> list[ChartTable]:
    """The pictures of a fiscal year as the registers are now; of the year that runs, up to `today`.

    The number of statements does not depend on what is registered.
    """
    day = min(fiscal_year.last_day(year), today)
    held = holdings(year, day)
    asked, table = figures_of(year, even_empty=True)[year], YearlyTable.objects.of_year(year)
    kinds, causes = _slips_by("kind", "kind", year), _slips_by("cause_code", "cause", year)
    counted = {
        **{_REPORTED[register.code]: one and one.standing for register, one in zip(REGISTERS, held, strict=True)},
        "requests": asked.requests.total or None,
        "incidents": sum(line.cells[0].number or 0 for line in kinds) or (0 if table.issued_on else None),
    }
    provenance = Declarations().of(year, counted, has_issued_table=bool(table.issued_on))
    by_name = {
        "annual_report": [_registers(held, provenance, year, day), _divisions(held, provenance, day)],
        "requests": [_requests(asked, provenance)],
        "proposal_list": [_proposals(year)],
        "incidents": _incidents(kinds, causes, provenance, year),
    }
    return [picture for name, its in by_name.items() if features.is_on(name) for picture in its]


def with_marks(what: str, marks: Mapping[str, str]) -> str:
    """「令和4年3月31日現在（移行値：業務登録／未確定：外部委託、電算結合）」; `marks` by label."""
    labels = {mark: [label for label in marks if marks[label] == mark] for mark in (CARRIED_OVER, PROVISIONAL)}
    return marked(what, "／".join(f"{mark}：{'、'.join(some)}" for mark, some in labels.items() if some))


def total_picture(code: str, heading: str, what: str, number: int | None, mark: str) -> ChartTable:
    """The picture of a register whose details are not there: its total alone, or that nobody knows it."""
    if number is None:
        return ChartTable(code, heading, what, [], [], f"数は{UNKNOWN}です。")
    lines = [ChartLine("合計", [Cell(number)])]
    return ChartTable(code, heading, marked(what, mark), ["件数"], lines, "内訳はありません。", adds_up=False)


def _registers(held: Sequence[Holding | None], provenance: Provenance, year: int, day: date) -> ChartTable:
    """登録と記録の数, with what the year brought; of that a register that differs from its total says nothing."""
    lines, marks = [], {}
    for register, one in zip(REGISTERS, held, strict=True):
        code = _REPORTED[register.code]
        if not features.is_on(code):
            continue
        moved: Mapping[Event, int | None] = dict.fromkeys(_MOVED)
        if one and not provenance.differs(code):
            moved = {Event.NEW: one.new, Event.CHANGED: one.changed, Event.ENDED: one.ended}
        cells = [Cell(number, _movement(register, event, year)) for event, number in moved.items()]
        url = "" if code in provenance.carried else _list(register, day)
        lines.append(ChartLine(register.label, [Cell(provenance.number(code), url), *cells]))
        marks[register.label] = provenance.mark(code)
    columns = ["有効件数", *(event.label for event in _MOVED)]
    what = with_marks(f"{format_date(day)}現在の件数と年度中の増減", marks)
    return ChartTable("registers", "登録と記録", what, columns, lines, adds_up=False)


def _divisions(held: Sequence[Holding | None], provenance: Provenance, day: date) -> ChartTable:
    """部ごとの数, the largest first."""
    known = [one for one in held if one and features.is_on(one.register.list_page)]
    sizes: Counter[Department] = sum((Counter(one.divisions) for one in known), Counter())
    lines = [
        ChartLine(
            division.name, [Cell(one.divisions.get(division, 0), _list(one.register, day, division)) for one in known]
        )
        for division in sorted(sizes, key=lambda division: (-sizes[division], division.pk))
    ]
    columns = [one.register.short for one in known]
    remark = "" if lines else "有効な登録・記録はありません。" if known else _UNKNOWN
    marks = {
        one.register.short: PROVISIONAL for one in known if not provenance.is_complete(_REPORTED[one.register.code])
    }
    return ChartTable(
        "divisions", "部ごとの登録と記録", with_marks(f"{format_date(day)}現在", marks), columns, lines, remark
    )


def _list(register: Register, day: date, division: Department | None = None) -> str:
    """The list behind a figure; only those of records can be narrowed to a 部."""
    asked = {"as_of": format_date(day, "short")}
    if division is not None:
        if register.code not in KINDS or division.kind == DepartmentKind.ORGAN:
            return ""
        asked["holder"] = str(division.pk)
    return reverse(register.list_page, query=asked)


def _movement(register: Register, event: Event, year: int) -> str:
    """The rows of 異動一覧 behind a figure."""
    return reverse("register_changes", query={"year": year, "event": event, "f.台帳": register.code})


def _requests(asked: Figures, provenance: Provenance) -> ChartTable:
    """表3 of the 運用状況."""
    year, url, total = asked.year, reverse("request_list"), provenance.number("requests")
    if provenance.differs("requests"):
        return total_picture("requests", "開示等請求", fiscal_year.label(year), total, CARRIED_OVER)
    lines = [
        ChartLine(row.label, [Cell(row.count, f"{url}?figure={Figure(year, DAYS, row.code).key}")])
        for row in (() if total is None else asked.days)
    ]
    remark = "" if lines else _UNKNOWN if total is None else "日数の区分が登録されていません。"
    what = marked("開示等請求", PROVISIONAL if "requests" in provenance.provisional else "")
    return ChartTable("requests", headings(year)[2], what, ["件数"], lines, remark)


def _proposals(year: int) -> ChartTable:
    """案件の提出から決定までの日数."""
    taken = Counter(map(_band, pace.days_to_decision(year)))
    lines = [ChartLine(band, [Cell(taken[band])]) for band in (*_BANDS.values(), _LONGER, _PENDING)] if taken else []
    remark = f"この年度に提出し、諮問する案件{'です' if taken else 'はありません'}。"
    return ChartTable("proposals", "提出から決定までの日数", "案件", ["件数"], lines, remark)


def _band(days: int | None) -> str:
    if days is None:
        return _PENDING
    return next((words for up_to, words in _BANDS.items() if days <= up_to), _LONGER)


def _incidents(kinds: list[ChartLine], causes: list[ChartLine], provenance: Provenance, year: int) -> list[ChartTable]:
    """事故 by 種別 and by 原因."""
    label, total = fiscal_year.label(year), provenance.number("incidents")
    kinds_left_out = yearly.left_out(year)
    if provenance.differs("incidents"):
        return [total_picture("incidents", "事故", label, total, CARRIED_OVER)]
    remark = _UNKNOWN if total is None else incidents_remark(bool(total), kinds_left_out)
    if total:
        what = marked(label, PROVISIONAL if "incidents" in provenance.provisional else "")
        return [
            ChartTable("kind", "事故の種別", what, ["件数"], kinds, remark),
            ChartTable("cause", "事故の原因の分類", what, ["件数"], causes, remark),
        ]
    return [ChartTable("incidents", "事故", marked(label, provenance.mark("incidents")), [], [], remark)]


def incidents_remark(has_rows: bool, kinds_left_out: Sequence[left_out.LeftOut]) -> str:
    """Return the remark of a chart of the year's incidents: that it has none, and what it leaves out."""
    if not kinds_left_out:
        return "" if has_rows else "この年度の事故はありません。"
    return ("" if has_rows else "個人情報に係る事務処理ミスはありません。") + left_out.chart_remark(kinds_left_out)


def _slips_by(field: str, parameter: str, year: int) -> list[ChartLine]:
    """Return the most frequent first, each with the list of its incidents."""
    cases = Incident.objects.in_fiscal_year(year).slips()
    groups = cases.values_list(field, f"{field}__name").annotate(number=Count("pk")).order_by("-number", field)
    lines = []
    for key, name, number in groups:
        url = reverse("incident_list", query={"slips": 1, "year": year, parameter: key or narrowing.UNKNOWN})
        lines.append(ChartLine(name or "未分類", [Cell(number, url)]))
    return lines
