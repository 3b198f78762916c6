"""The live preview beside an incident's date fields. That of 発生日 also accepts a range or "unknown" (不明)."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from incidents.cases.forms.facts import ONE_DAY, OccurrenceField, PastDayField
from nerima_core.common.values.dates import DateDirection


@require_GET
def occurrence_echo(request: HttpRequest) -> HttpResponse:
    """Render how `?text=` is parsed as a past date, using the preview fragment that all date fields share."""
    field_class = PastDayField if ONE_DAY in request.GET else OccurrenceField
    field = field_class(side=DateDirection.PAST)
    return render(request, "ui/_date_echo.html", field.echo(request.GET.get("text", "")))
