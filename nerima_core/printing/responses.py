"""Builds the HTTP response for printing: the PDF, or a confirmation page about characters that the fonts lack."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.http import content_disposition_header

from nerima_core.common.file_names import safe_name
from nerima_core.printing.errors import MissingGlyphs


def pdf_response(
    request: HttpRequest, printed: Callable[[bool], bytes], *, name: str, record: Any, back: str
) -> HttpResponse:
    """Return the PDF from `printed(allow_missing)` as a response, or a 422 page asking whether 〓 may replace missing
    glyphs.

    `name` is the file name without its extension, `record` describes what is printed, and `back` is the URL to return
    to.
    """
    try:
        pdf = printed(request.GET.get("allow_missing") == "1")
    except MissingGlyphs as refusal:
        again = request.GET.copy()
        again["allow_missing"] = "1"
        context = {"record": record, "missing": refusal.missing, "back": back, "again": again.urlencode()}
        return render(request, "printing/missing_glyphs.html", context, status=422)
    disposition = content_disposition_header(False, safe_name(f"{name}.pdf"))
    return HttpResponse(pdf, content_type="application/pdf", headers={"Content-Disposition": disposition})
