"""請求書のページ: the blank form of each kind, and the one filled from a request."""

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.cases.sheets.request_form import REQUEST_FORM, blank_form, blank_forms, open_person, title_of
from disclosures.cases.views.answering import find_request
from disclosures.requesters.views.guarding import confidential
from nerima_core.printing import pdf
from nerima_core.web.sheets import sheet_pdf
from nerima_core.web.word import word_response


@confidential
@require_GET
def print_request_form(request: HttpRequest, pk: int) -> HttpResponse:
    """請求書の印刷, filled from what was received; the file's name says the request's number alone."""
    case = find_request(request, "print_request_form", pk)
    open_person(case, request.user)
    return sheet_pdf(request, REQUEST_FORM, case, f"{case.fiscal_year}-{case.serial}")


@require_GET
def blank_request_form(request: HttpRequest, kind: str) -> HttpResponse:
    """請求書の用紙 of a kind that one may ask today, or another form to fill in."""
    response = HttpResponse(pdf.render([_blank(kind)], title=title_of(kind)), "application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="{REQUEST_FORM}-{kind}.pdf"'
    return response


@require_GET
def export_blank_request_form(request: HttpRequest, kind: str) -> HttpResponse:
    """The same as a Word file, to be filled in on a computer."""
    return word_response(_blank(kind), f"{REQUEST_FORM}-{kind}")


def _blank(kind: str) -> str:
    today = timezone.localdate()
    if kind not in blank_forms(today):
        raise Http404
    return blank_form(kind, today)
