"""Renders a row's official sheet as an HTML fragment or as a PDF."""

from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.safestring import SafeString

from nerima_core.printing import output, sheets
from nerima_core.printing.responses import pdf_response


def sheet_html(code: str, row: Any) -> SafeString:
    """Render the row's sheet `code` as an HTML fragment, in the layout with which it would print today."""
    sheet = sheets.get(code)
    return sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=timezone.localdate()))


def sheet_pdf(request: HttpRequest, code: str, row: Any, name: str, *, back: str = "") -> HttpResponse:
    """Return the row's sheet as a PDF named `name`.pdf, to be shown in the browser.

    If the fonts lack some characters, a confirmation page comes first, which links to `back`.
    """
    printed = partial(output.print_one, sheets.get(code), row, timezone.localdate())
    return pdf_response(request, printed, name=name, record=row, back=back or row.get_absolute_url())
