"""事故の年度の表: the table of a year as paper, and its publication."""

from datetime import date
from typing import Any

from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from incidents.models import Incident, YearlyTable
from incidents.publication import left_out, yearly
from incidents.publication import sheets as sheet
from incidents.publication.forms.years import CorrectionForm, YearlyTableForm
from incidents.publication.services import yearly_tables as services
from nerima_core.common import fiscal_year
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki.eras import FIRST_DAY
from nerima_core.organization import rules
from nerima_core.web.service_views import ActionView, ServiceFormView, ServiceView
from nerima_core.web.sheets import sheet_pdf
from nerima_core.web.word import word_response


@require_GET
def incident_year(request: HttpRequest) -> HttpResponse:
    """年度の表: as it was issued, else as the facts are now."""
    today = timezone.localdate()
    years = year_choices(request.GET.get("year", ""), today)
    year = next(year for year, _, chosen in years if chosen)
    table = YearlyTable.objects.of_year(year)
    lines = yearly.lines(year)
    now = sheet.as_it_stands(table, lines)
    may = {name for name in ("edit_yearly_table", "publish_yearly_table") if rules.may(request.user, name)}
    # A table may have been corrected because of what it told: only the office reads the former ones.
    issues = yearly.issues(year) if may and table.pk else []
    formers = issues[1:] if table.printed else issues
    former = next((one for one in formers if str(one.history_id) == request.GET.get("issue")), None)
    told = former.printed if former else table.printed or now
    obstacles = services.obstacles(year, today, lines) if may else []
    may_correct = "edit_yearly_table" in may and not (former or obstacles) and yearly.differs(told, now)
    context = {
        "table": table,
        "correction": CorrectionForm(table=table) if may_correct else None,
        "label": fiscal_year.label(year),
        "years": years,
        "fragment": sheet.fragment(table, told, today) if told["rows"] or told.get(left_out.KEY) else "",
        "changes": [] if former else sheet.changes(told, now),
        "formers": formers,
        "former": former,
        "count": len(lines),
        "may": may,
        "unknown": services.UNKNOWN_YEAR if not table.issued_on and yearly.is_unknown(year) else "",
        "obstacles": obstacles,
    }
    return render(request, "incidents/incident_year.html", context)


@require_GET
def print_incident_year(request: HttpRequest, year: int) -> HttpResponse:
    """年度別一覧の印刷."""
    table = YearlyTable.objects.of_year(_real(year))
    return sheet_pdf(request, sheet.CODE, table, f"incidents-{year}", back=_page(year))


@require_GET
def export_incident_year(request: HttpRequest, year: int) -> HttpResponse:
    """年度別一覧の出力（Word）: every cause in words, since Word makes its own pages."""
    table = YearlyTable.objects.of_year(_real(year))
    told = {**sheet.values(table), "in_full": True, **sheet.cautions(table)}
    fragment = sheet.fragment(table, told, timezone.localdate())
    return word_response(fragment, str(table), title=str(table), day=table.issued_on)


class YearlyTableView(ServiceView):
    """About the table of the URL's year, which need not be saved yet."""

    def get_object(self) -> YearlyTable:
        return YearlyTable.objects.of_year(_real(self.kwargs["year"]))

    def get_service_row(self) -> int:
        return self.object.fiscal_year

    def get_back_url(self) -> str:
        return _page(self.object.fiscal_year)


class EditYearlyTableView(YearlyTableView, ServiceFormView):
    form_class = YearlyTableForm
    service = services.edit_yearly_table
    heading = "年度別一覧の編集"
    template_name = "incidents/edit_yearly_table.html"

    def form_options(self) -> dict[str, Any]:
        return {"is_published": self.object.issued_on is not None}


class PublishYearlyTableView(YearlyTableView, ActionView):
    service = services.publish_yearly_table
    success_message = "{result}を公表しました。"

    def get_shown_rows(self) -> list[Model]:
        return [self.object, *Incident.objects.occurred_in(self.object.fiscal_year).only("pk")]


def year_choices(asked: str, on: date) -> list[tuple[int, str, bool]]:
    """The fiscal years with cases up to the day `on`, newest first; the asked one, else the one before, is marked."""
    this_year = fiscal_year.of(on)
    if this_year <= FIRST_DAY.year:  # the year before it has no era to be named by
        raise Http404
    wanted = year if (year := parse_pk(asked)) and FIRST_DAY.year <= year <= this_year else this_year - 1
    years = {*range(min(yearly.first_year() or this_year, this_year - 1), this_year + 1), wanted}
    return [(year, fiscal_year.label(year), year == wanted) for year in sorted(years, reverse=True)]


def _real(year: int) -> int:
    if not FIRST_DAY.year <= year <= fiscal_year.of(timezone.localdate()):
        raise Http404
    return year


def _page(year: int) -> str:
    return f"{reverse('incident_year')}?year={year}"
