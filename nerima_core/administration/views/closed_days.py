"""The read-only page of closed days (閉庁日), which shift deadlines. They are defined in `common.working_days`."""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common import fiscal_year
from nerima_core.common.working_days import holiday_name


@require_GET
def closed_day_list(request: HttpRequest) -> HttpResponse:
    """Show the rule for closed days and the holidays of this fiscal year and the next."""
    this_year = fiscal_year.of(timezone.localdate())
    years = []
    for year in (this_year, this_year + 1):
        first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
        days = (first + timedelta(days=count) for count in range((last - first).days + 1))
        years.append((fiscal_year.label(year), [(day, name) for day in days if (name := holiday_name(day))]))
    return render(request, "administration/closed_days.html", {"years": years})
