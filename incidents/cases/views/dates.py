"""The live preview beside the occurrence date (発生日) field, which also accepts a range or "unknown" (不明)."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from incidents.cases.forms.facts import OccurrenceField
from nerima_core.common.values.dates import DateDirection


@require_GET
def occurrence_echo(request: HttpRequest) -> HttpResponse:
    """Render how `?text=` is parsed as an occurrence date, using the preview fragment that all date fields share."""
    return render(
        request, "ui/_date_echo.html", OccurrenceField(side=DateDirection.PAST).echo(request.GET.get("text", ""))
    )
