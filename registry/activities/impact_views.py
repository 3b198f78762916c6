"""関連記録一覧のページ: the list on the screen and on paper."""

from datetime import date
from functools import partial

from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import path

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.views import requested_date
from nerima_core.printing.responses import pdf_response
from nerima_core.web.menu import in_menu
from registry.activities import impact, impact_paper


def view_impact(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    """関連記録一覧: who uses the data of the subject on the day asked for."""
    asked = requested_date(request)
    subject = impact.subject(request.user, kind, pk, asked.day)
    report = impact.report(request.user, subject, asked.day)
    return render(request, "registry/impact.html", {"report": report, "as_of": asked})


def print_impact(request: HttpRequest, kind: str, pk: int, day: str) -> HttpResponse:
    """関連記録一覧の印刷: characters without a shape are asked about first."""
    on = _day(day)
    report = impact.report(request.user, impact.subject(request.user, kind, pk, on), on)
    return pdf_response(
        request,
        partial(impact_paper.print_report, report),
        name=f"impact-{kind}-{pk}-{on:%Y%m%d}",
        record=report.subject.title,
        back=impact_paper.address(report.subject, on),
    )


def _day(text: str) -> date:
    try:
        return WholeDateField().clean(date.fromisoformat(text).isoformat())  # a day that 和暦 can say
    except ValueError, ValidationError:
        raise Http404 from None


urlpatterns = in_menu(
    "activity_list",
    path("<slug:kind>/<int:pk>/", view_impact, name="view_impact"),
    path("<slug:kind>/<int:pk>/<slug:day>.pdf", print_impact, name="print_impact"),
)
