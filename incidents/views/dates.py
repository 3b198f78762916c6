"""発生日の読み取り: the echo beside the field, which also takes a range and 不明."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from common.wareki import Precision, era_of
from incidents import occurrence, told


@require_GET
def occurrence_echo(request: HttpRequest) -> HttpResponse:
    """What was understood of `?text=`, as the fragment that every date field has."""
    try:
        day = occurrence.parse(request.GET.get("text", ""))
    except ValueError as refusal:
        return render(request, "ui/_date_echo.html", {"error": str(refusal)})
    if occurrence.is_unknown(day):
        precision = "" if day else "発覚日の年度に計上します"
    elif occurrence.ends_of(day):
        precision = "期間"
    else:
        precision = str(day.precision.label) if day and day.precision != Precision.DAY else ""
    era = era_of(day.start).name if day.start and told.lacks_era(day.text) else ""
    context = {"understood": occurrence.display(day), "precision": precision, "era": era}
    return render(request, "ui/_date_echo.html", context)
