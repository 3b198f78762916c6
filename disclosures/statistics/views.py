"""開示等請求の状況: the tables of a year as the 運用状況 prints them, with what holds them together."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.appeals.statistics import appeal_years, results_after_appeal
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest
from disclosures.statistics.behind import REQUESTERS, REQUESTS
from disclosures.statistics.breakdowns import Breakdown, breakdowns
from disclosures.statistics.checks import checks
from disclosures.statistics.comparing import Cell, Table, tables
from disclosures.statistics.printed import lead, rate_words, remark
from disclosures.statistics.reading import figures_of, requests_by_year
from disclosures.statistics.words import kind_words
from nerima_core.common import carried_totals, fiscal_year, list_exports
from nerima_core.common.list_exports import Column
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.wareki import format_date
from nerima_core.common.year_input import requested_year


class Exported(NamedTuple):
    """書き出す行: one figure with its table, its part, its row and what it counts."""

    table: str
    part: str
    label: str
    unit: str
    cell: Cell


_ALL_KINDS = {REQUESTS: "全種類の合計"}
_ONE_FIGURE_A_ROW = "画面の表の数を、1行に1つずつ出力しています。合計の行を含むため、「数」の列は合算できません。"
COLUMNS = [
    Column("表", lambda row: row.table),
    Column("請求の種類", lambda row: row.part),
    Column("区分", lambda row: row.label),
    Column("数えるもの", lambda row: row.unit),  # released
    Column("数", lambda row: FigureText(row.cell.count if row.cell.is_recorded else "")),
    Column("前年度", lambda row: FigureText("" if row.cell.before is None else row.cell.before)),
]


@require_GET
def request_figures(request: HttpRequest) -> HttpResponse:
    """開示等請求の状況 of a fiscal year, beside the year before; without any request the page says so."""
    counts = requests_by_year()
    appealed = appeal_years()
    by_year = {year: counts.get(year, 0) for year in sorted({*counts, *appealed})}
    year, year_error = _year(request.GET.get("year", ""), by_year)
    found = figures_of(year, year - 1, even_empty=True)
    carried = carried_totals.load()
    last_totals = carried.get(year - 1, {})
    # A register that differs from its 移行値 is incomplete, so its details are nothing to compare with.
    if year - 1 not in counts or last_totals.get(REQUESTS, counts[year - 1]) != counts[year - 1]:
        del found[year - 1]
    context: dict[str, Any] = {"label": fiscal_year.label(year), "exports": list_exports.menu(request)}
    if year in by_year:
        now = found[year]
        shown = tables(now, found.get(year - 1), last_totals)
        details = breakdowns(year, compares=year - 1 in found)
        notes = list(_notes(year, by_year[year], carried, details[0].unrecorded))
        rulings = results_after_appeal(year) if year in appealed else []
        if list_exports.requested_format(request) and not year_error:
            day = min(timezone.localdate(), fiscal_year.last_day(year))
            rows = [*_exported(shown), *_exported_breakdowns(details), *_exported_rulings(rulings)]
            export = list_exports.of("開示等請求の状況", COLUMNS, rows, day)
            lines = [("年度", context["label"]), ("出力日", format_date(timezone.localdate()))]
            lines += [("注", note) for note in (_ONE_FIGURE_A_ROW, *notes)]
            export = replace(export, conditions=lambda: lines, unit="行")
            return list_exports.export_response(request, export, DisclosureRequest.objects.in_fiscal_year(year))
        context |= {"figures": now, "tables": shown, "compares": year - 1 in found, "checks": checks(now)}
        context |= {"notes": notes, "compares_totals": bool(last_totals.keys() & {REQUESTERS, REQUESTS})}
        context |= {"breakdowns": details, "year_error": year_error, "rulings": rulings}
        context |= {"lead": lead(now), "remark": remark(now), "of_what": rate_words(year)}
        context["years"] = [(other, fiscal_year.label(other), other == year) for other in reversed(by_year)]
    return render(request, "disclosures/request_figures.html", context)


def _notes(year: int, count: int, carried: carried_totals.Totals, unrecorded: int) -> Iterator[str]:
    """Yield what a reader must know about figures that the register does not hold."""
    if (total := carried.get(year, {}).get(REQUESTS, count)) != count:
        yield f"運用状況には、移行値の{total:,}件を掲載します。この表は、1件ずつ登録した請求だけを数えています。"
    if carried.get(year - 1, {}).keys() & {REQUESTERS, REQUESTS}:
        yield f"前年度（{fiscal_year.label(year - 1)}）の表1の合計は、運用状況と同じ移行値です。"
    if unrecorded:
        yield (
            f"全部開示と部分開示のうち{unrecorded:,}件は、開示の実施が未登録です。"
            "閲覧、写しの交付、写しの枚数および費用は登録した分だけを数え、数が分からない欄は「―」（ファイルでは空欄）とします。"
        )


def _year(asked: str, by_year: Mapping[int, int]) -> tuple[int, str]:
    """The asked year; else the newest that is over, the newest with requests or this one, with the reason."""
    today = timezone.localdate()
    year, error = requested_year(asked, today)
    if year in by_year:
        return year, ""
    if year is not None:
        error = f"{fiscal_year.label(year)}の開示等請求は登録されていません。"
    this_year = fiscal_year.of(today)
    past_years = [past for past, count in by_year.items() if count and past < this_year]
    return max(past_years, default=max(by_year, default=this_year)), error


def _exported(shown: list[Table]) -> Iterator[Exported]:
    """Every figure of the tables, the totals too."""
    for table in shown:
        lines = [(part.heading, line) for part in table.parts for line in part.lines]
        for part, line in (*lines, ("", table.total)):
            for unit, cell in zip(table.columns, line.cells, strict=True):
                yield Exported(f"{table.number}　{table.heading}", part, line.label, unit, cell)


def _exported_breakdowns(details: list[Breakdown]) -> Iterator[Exported]:
    for table in details:
        for line in (*table.lines, table.total):
            for measure, cell in zip(table.measures, line.cells, strict=True):
                kind = kind_words(RequestKind(measure.kind)) if measure.kind else _ALL_KINDS.get(measure.code, "")
                counted = measure.group if measure.code == REQUESTS else measure.label
                yield Exported(table.heading, kind, line.label, f"{counted} ({measure.unit})", cell)


def _exported_rulings(rulings: list[tuple[str, str, str, int]]) -> Iterator[Exported]:
    for first, ruling, result, count in rulings:
        label = f"当初の決定：{first}／裁決：{ruling}／裁決後の決定：{result}"
        yield Exported("裁決の状況", "", label, "件数 (件)", Cell(count))
