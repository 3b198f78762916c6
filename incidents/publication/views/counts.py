"""事故の件数: pictures of a year and of the years, each beside its table; a department sees its own."""

from typing import Any
from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_GET

from incidents.models import Incident
from incidents.publication import counts, yearly
from incidents.publication.services.yearly_tables import UNKNOWN_YEAR
from incidents.publication.views.years import year_choices
from nerima_core.common import charts, exporting, fiscal_year
from nerima_core.common.exporting import Column
from nerima_core.common.tables.figures import FigureText
from nerima_core.common.views import as_of
from nerima_core.organization import rules

COLUMNS = [
    Column("分け方", lambda row: "起こした者" if row[0].key == "actor" else row[0].heading),  # released
    Column("区分", lambda row: row[1].label),
    Column("件数", lambda row: FigureText(row[1].cases)),
]


@require_GET
def incident_figures(request: HttpRequest) -> HttpResponse:
    """事故の件数 of a fiscal year and over the years, of the cases that had occurred by a day."""
    asked = as_of(request)
    years = year_choices(request.GET.get("year", str(fiscal_year.of(asked.day))), asked.day)
    year = next(year for year, _, chosen in years if chosen)
    rows = rules.permitted(Incident.objects.as_of(asked.day), request.user, "incident_figures")
    of_year = rows.in_fiscal_year(year)
    found = [counts.by_month(of_year, year), *counts.divisions(of_year, year)]
    trend = counts.by_years(rows, fiscal_year.of(asked.day))
    if exporting.asked(request):
        lines = [(division, tally) for division in (*found, trend) for tally in division.tallies]
        return exporting.answer(request, exporting.of("事故の件数", COLUMNS, lines, asked.day), of_year)
    kept = {"as_of": asked.text} if request.GET.get("as_of") else {}
    is_unknown = yearly.is_unknown(year)
    context = {
        "label": fiscal_year.label(year),
        "years": years,
        "as_of": asked,
        "unknown": UNKNOWN_YEAR if is_unknown else "",
        "pictures": [] if is_unknown else [_picture(division, kept) for division in (found[0], trend)],
        "divisions": [_picture(division, kept) for division in found[1:]],
        "total": sum(tally.cases for tally in found[0].tallies),
        "exports": exporting.menu(request),
    }
    return render(request, "incidents/incident_figures.html", context)


def _picture(division: counts.Division, kept: dict[str, str]) -> dict[str, Any]:
    """A division with the columns of its picture, and of each count its address and the length of its bar."""
    most = max((tally.cases for tally in division.tallies), default=0)
    lines = [
        {
            "label": tally.label,
            "cases": tally.cases,
            "share": charts.share(tally.cases, most),
            "url": f"{reverse('incident_list')}?{urlencode({**tally.asked, **kept})}",
        }
        for tally in division.tallies
    ]
    columns = charts.columns([(tally.short or tally.label, tally.cases) for tally in division.tallies])
    return {"division": division, "lines": lines, "chart": columns}
