"""運用状況のページ: the report of a year as paper, what speaks against it, and its files."""

from collections import Counter
from collections.abc import Mapping
from functools import partial
from typing import Any

from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from incidents.models import Incident, IncidentKind, YearlyTable
from nerima_core.common import charts, fiscal_year, list_exports
from nerima_core.common.chart_tables import exported_label
from nerima_core.common.list_exports import Export
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.organization import features, rules
from nerima_core.printing import catalog, output
from nerima_core.printing.errors import NoLayout
from nerima_core.printing.responses import pdf_response
from nerima_core.web.routes import may_follow
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.word import word_response
from nerima_privacy.reports import errata, sheets, trends
from nerima_privacy.reports.carry_over_forms import ReportFiguresForm
from nerima_privacy.reports.checks import checks, mismatches, open_figures
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.exports import FIGURES, INCIDENTS, figure_rows
from nerima_privacy.reports.facts import PAPER_KIND, Facts, draft_facts, facts_to_issue, reuse_counts
from nerima_privacy.reports.forms import EditReportForm, IssueReportForm
from nerima_privacy.reports.links import links_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.provenance import CARRIED_OVER, PROVISIONAL, Declarations
from nerima_privacy.reports.services import annual as services
from nerima_privacy.reports.services.carry_over import enter_report_figures
from nerima_privacy.reports.steps import ACTIONS, Preparation, table_obstacles
from nerima_privacy.reports.texts import shown_text
from nerima_privacy.reports.years import choose_year
from registry.activities import statistics

_TABLE_6 = "incidents"  # `?table=`


@require_GET
@with_request_cache
def annual_report(request: HttpRequest) -> HttpResponse:
    """運用状況: as it was issued, else as the registers are now; every figure leads to the list that it counts."""
    today = timezone.localdate()
    year, years, year_error = choose_year(request.GET.get("year", ""), today)
    report = AnnualReport.objects.of_year(year)
    declarations = Declarations()
    reuse_counts(year)
    facts = draft_facts(year, declarations)
    told = report.printed["sheet"] if report.printed else sheets.as_it_stands(report, facts)
    if list_exports.requested_format(request) and not year_error:
        appeals = report.printed["data"]["appeals"] if report.printed else facts.provenance.number("appeals")
        return list_exports.export_response(request, _export(request, told, appeals, year), AnnualReport.objects.all())
    compared = trends.years_up_to(year, 2)
    links = {code: url for code, url in links_of(facts).items() if may_follow(request.user, url)}
    paper, found = _paper(report, told, links), checks(facts, told)
    actions = ACTIONS if report.printed is None else ["edit_yearly_table"]
    may = {name for name in actions if rules.may(request.user, name)}
    differences, published = corrections(report, declarations), errata.in_effect(report)
    context = {
        "steps": Preparation(report, facts, told, found, may, today, "fragment" in paper, request).steps(),
        "report": report,
        "label": fiscal_year.label(year),
        "years": years,
        "year_error": year_error,
        **paper,
        "checks": found,
        "corrections": differences,
        "errata": published,
        "unpublished": errata.unpublished(differences, published),
        "outdated": errata.outdated(differences, published),
        "kinds": _kinds(facts) if features.is_on("incidents") else [],
        "lines": partial(trends.lines, compared, declarations),
        "exports": _menu(request),
        "may": may,
        "may_declare": rules.may(request.user, "declare_registers"),
    }
    return render(request, "reports/annual_report.html", context)


def _paper(report: AnnualReport, told: Mapping[str, Any], links: Mapping[str, str]) -> dict[str, str]:
    """The report as HTML; or why there is none, where the ward has no layout for the year."""
    try:
        return {"fragment": sheets.fragment(report, told, links=links)}
    except NoLayout as refusal:
        return {"no_paper": str(refusal)}


def _kinds(facts: Facts) -> list[dict[str, Any]]:
    """種別ごとの件数 of 表6, each with the length of its bar."""
    cases = Counter(row["kind"] for row in facts.incidents["rows"] if facts.incident_count)
    keys = dict(IncidentKind.objects.filter(name__in=cases).values_list("name", "pk"))
    most = max(cases.values(), default=0)
    return [
        {"label": name, "cases": number, "key": keys.get(name, ""), "share": charts.share(number, most)}
        for name, number in cases.items()
    ]


def _menu(request: HttpRequest) -> list[dict[str, Any]]:
    """書き出す: the figures, and 表6 with its words."""
    (figures,) = list_exports.menu(request)
    table = [(words, f"{url}&table={_TABLE_6}") for words, url in figures["links"]]
    return [figures | {"label": "件数の集計"}, {"label": "事故の年度別一覧", "links": table}]


def _export(request: HttpRequest, told: dict[str, Any], appeals: int | None, year: int) -> Export:
    is_table_6 = request.GET.get("table") == _TABLE_6
    title, columns = ("事務処理ミスの年度の表", INCIDENTS) if is_table_6 else ("運用状況", FIGURES)  # released
    incidents = told["incidents"]["rows"] if told["incidents"] else ()
    rows = incidents if is_table_6 else figure_rows(told, appeals)
    return list_exports.of(title, columns, rows, fiscal_year.last_day(year))


@require_GET
def print_annual_report(request: HttpRequest, year: int) -> HttpResponse:
    """運用状況の印刷, with its 正誤表 unless `?as_issued=1`."""
    report = _find(year)

    def printed(allow_missing: bool) -> bytes:
        content = output.print_one(catalog.get(sheets.CODE), report, timezone.localdate(), allow_missing)
        return content if request.GET.get("as_issued") == "1" else errata.append_to_pdf(content, report, allow_missing)

    return pdf_response(request, printed, name=f"annual-report-{year}", record=report, back=report.get_absolute_url())


@require_GET
def export_annual_report(request: HttpRequest, year: int) -> HttpResponse:
    """運用状況の文の書出し: the same report as .docx, with its 正誤表."""
    report = _find(year)
    fragment = sheets.unpaged(report, timezone.localdate()) + errata.fragment(report, errata.in_effect(report))
    return word_response(fragment, str(report), title=str(report), day=report.issued_on)


class ReportFormView(ServiceFormView):
    context_object_name = "report"
    list_page = ("運用状況", "annual_report")

    def get_object(self) -> Any:
        return _find(self.kwargs["year"])

    def get_service_row(self) -> Any:
        """A report is named by its year: it has no row until it is first saved."""
        return self.kwargs["year"]


class EditAnnualReportView(ReportFormView):
    form_class = EditReportForm
    form_takes = {"usual": "usual"}
    service = services.edit_annual_report
    heading = "本文の編集"
    template_name = "reports/edit_annual_report.html"

    @cached_property
    def usual(self) -> Any:
        return sheets.wording_of(self.object)[sheets.CODE]["wording"]["phrases"]

    def get_initial(self) -> dict[str, Any]:
        texts = {key: shown_text(text) for key, text in {**self.usual, **self.object.texts}.items()}
        return {**texts, "lock": self.object.lock}


class EnterFiguresView(ReportFormView):
    form_class = ReportFiguresForm
    service = enter_report_figures
    heading = "年度の数の入力"
    explanation = "台帳にない数を入力します。該当がなければ0と入力し、分からない数は空欄にします。"
    submit_label = "保存して内容を確認"
    success_message = "{object}の数を保存しました。"

    def get_initial(self) -> dict[str, Any]:
        return {}

    def form_options(self) -> dict[str, Any]:
        facts = draft_facts(self.kwargs["year"])
        return {"year": facts.year, "asked": open_figures(facts, sheets.as_it_stands(self.object, facts))}

    def get_next_url(self, result: Any) -> str:
        """To the page of issue, unless a step comes first."""
        year = self.kwargs["year"]
        is_next = self.object.issued_on is None and not table_obstacles(facts_to_issue(year), self.today)
        return reverse("issue_annual_report", args=[year]) if is_next else self.get_back_url()


class IssueAnnualReportView(IssueMixin, ReportFormView):
    paper_kind = PAPER_KIND
    printed_fields = ("remark",)
    form_class = IssueReportForm
    service = services.issue_annual_report
    heading = "運用状況の発行"
    submit_label = "発行"
    success_message = "{object}を発行しました。"
    template_name = "reports/issue_annual_report.html"

    def get_initial(self) -> dict[str, Any]:
        return {"issued_on": self.today, "lock": self.object.lock}

    def get_shown_rows(self) -> list[Model]:
        """Return the report and, if issuing it also publishes the yearly table of incidents, that table's rows."""
        table = YearlyTable.objects.of_year(self.kwargs["year"])
        if table.issued_on:
            return [self.object]
        return [self.object, table, *Incident.objects.occurred_in(table.fiscal_year).only("pk")]

    @cached_property
    def preparation(self) -> Preparation:
        report = self.object
        facts = facts_to_issue(self.kwargs["year"])
        told = report.printed["sheet"] if report.printed else sheets.as_it_stands(report, facts)
        return Preparation(report, facts, told, [] if report.printed else checks(facts, told), (), self.today)

    def form_options(self) -> dict[str, Any]:
        return {"mismatches": mismatches(self.preparation.checks)}

    def page_context(self, form: Any) -> dict[str, Any]:
        preparation = self.preparation
        paper = _paper(self.object, preparation.sheet, {})
        return {
            **paper,
            "checks": [one for one in preparation.checks if not one.holds],
            "awaits_table": preparation.facts.awaits_table,
            "is_ready": preparation.is_ready and "fragment" in paper and self.object.printed is None,
        }


@require_GET
def annual_report_trends(request: HttpRequest) -> HttpResponse:
    """年度の推移: the main figures of ten years, with their pictures and the change against the year before."""
    last, choices, year_error = choose_year(request.GET.get("year", ""), timezone.localdate())
    years = trends.years_up_to(last)
    found = trends.lines(years)
    if list_exports.requested_format(request) and not year_error:
        return list_exports.export_response(request, _trends_export(found, years), AnnualReport.objects.all())
    context = {
        "label": fiscal_year.label(last),
        "choices": choices,
        "year_error": year_error,
        "counts_incidents": features.is_on("incidents"),
        "has_marks": any(any(line.marks) for line in found),
        "years": [(year, fiscal_year.label(year).removesuffix("年度")) for year in years],
        "lines": found,
        "pictures": [(line, trends.picture(line, years)) for line in found if line.code in trends.PICTURES],
        "exports": list_exports.menu(request),
    }
    return render(request, "reports/annual_report_trends.html", context)


def _trends_export(found: list[trends.Line], years: list[int]) -> Export:
    """A cell is empty where nothing says it. Marks stand in rows of their own below, so that figures stay numbers."""
    rows = [[line.label, line.unit, *("" if one is None else str(one) for one in line.numbers)] for line in found]
    for mark in (CARRIED_OVER, PROVISIONAL):
        cells = [trends.marked_figures(found, place, mark) for place in range(len(years))]
        if any(cells):
            rows.append([f"{mark}の項目", "", *cells])
    rows = [list(map(exported_label, row)) for row in rows]
    rows = [[label, unit, *map(FigureText, figures)] for label, unit, *figures in rows]
    columns = ["項目", "単位", *map(fiscal_year.label, years)]
    return Export("運用状況の推移", columns, rows, fiscal_year.last_day(years[-1]))


def _find(year: int) -> AnnualReport:
    """The report of a year that has begun; Http404 for any other."""
    if not statistics.is_year(year) or year > fiscal_year.of(timezone.localdate()):
        raise Http404
    return AnnualReport.objects.of_year(year)
