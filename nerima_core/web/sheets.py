"""An official sheet of a row, as a part of its page and as a PDF."""

from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.safestring import SafeString

from nerima_core.printing import output, sheets
from nerima_core.printing.responses import pdf_response


def sheet_html(code: str, row: Any) -> SafeString:
    """The sheet as it prints today."""
    sheet = sheets.get(code)
    return sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=timezone.localdate()))


def sheet_pdf(request: HttpRequest, code: str, row: Any, name: str, *, back: str = "") -> HttpResponse:
    """The file `name`.pdf; characters without a shape are asked about first, on a page that leads `back`."""
    printed = partial(output.print_one, sheets.get(code), row, timezone.localdate())
    return pdf_response(request, printed, name=name, record=row, back=back or row.get_absolute_url())
