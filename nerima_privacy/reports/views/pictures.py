"""図で見る運用状況のページ."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common import fiscal_year, list_exports
from nerima_core.common.chart_tables import COLUMNS, rows
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.pictures import pictures
from nerima_privacy.reports.years import choose_year


@require_GET
def annual_report_pictures(request: HttpRequest) -> HttpResponse:
    """図で見る運用状況: a fiscal year in pictures, each beside the table of its figures."""
    today = timezone.localdate()
    year, years, year_error = choose_year(request.GET.get("year", ""), today)
    found = pictures(year, today)
    last_day = fiscal_year.last_day(year)
    if list_exports.requested_format(request) and not year_error:
        export = list_exports.of("運用状況のグラフ", COLUMNS, rows(found), min(last_day, today))
        return list_exports.export_response(request, export, AnnualReport.objects.all())
    context = {
        "label": fiscal_year.label(year),
        "year": year,
        "years": years,
        "year_error": year_error,
        "is_running": last_day >= today,
        "pictures": found,
        "exports": list_exports.menu(request),
    }
    return render(request, "reports/annual_report_pictures.html", context)
