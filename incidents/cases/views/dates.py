"""発生日の読み取り: the echo beside the field, which also takes a range and 不明."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from incidents.cases.forms.facts import OccurrenceField
from nerima_core.common.values.dates import DateDirection


@require_GET
def occurrence_echo(request: HttpRequest) -> HttpResponse:
    """What was understood of `?text=`, as the fragment that every date field has."""
    return render(
        request, "ui/_date_echo.html", OccurrenceField(side=DateDirection.PAST).echo(request.GET.get("text", ""))
    )
