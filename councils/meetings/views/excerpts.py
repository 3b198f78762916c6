"""Prints a meeting's sheet for a reader from whom some items are hidden."""

from collections.abc import Mapping
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from councils.models import Meeting
from nerima_core.printing import document_info, output, pdf, sheets
from nerima_core.printing.responses import pdf_response


def excerpt_pdf(request: HttpRequest, code: str, meeting: Meeting, values: Mapping[str, Any]) -> HttpResponse:
    """Return a PDF response with a meeting's sheet rendered from `values`, for a reader who may see only part.

    The sheet's ordinary PDF cannot be used, because it includes the hidden items.
    """
    sheet = sheets.get(code)
    today = timezone.localdate()
    title = f"{meeting}　{sheet.title}"

    def printed(allow_missing: bool) -> bytes:
        fragment = sheets.render_fragment(sheet, values, sheets.layout_for(sheet, meeting, today=today))
        with document_info.using(day=today):
            return pdf.render(output.checked([fragment], allow_missing=allow_missing), title=title)

    return pdf_response(request, printed, name=f"{code}-{meeting.pk}-抄", record=title, back=meeting.get_absolute_url())
