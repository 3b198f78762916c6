"""Prints blank forms (白紙の様式) for the four kinds of record, in the layout in force today."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.printing import output, pdf, sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.responses import pdf_response
from registry.records.sheets.kinds import KINDS

RECORDS = {kind.sheet_code: kind for kind in KINDS.values()}


@require_GET
def print_blank_form(request: HttpRequest, code: str) -> HttpResponse:
    """Return the PDF of a blank record form, with room to write by hand.

    A form for an out-of-purpose use or a provision lists the Act's legal grounds, as a new draft does.
    """
    if code not in RECORDS:
        raise Http404
    layout = get_object_or_404(SheetLayout.objects.as_of(timezone.localdate()), code=code)
    values = {"act_grounds": [ground.value for ground in RECORDS[code].act_grounds]}
    fragment = f'<div class="blank-form">{sheets.render_fragment(sheets.get(code), values, layout)}</div>'

    def printed(allow_missing: bool) -> bytes:
        return pdf.render(output.checked([fragment], allow_missing=allow_missing), title=str(layout))

    return pdf_response(request, printed, name=code, record=layout, back=reverse(RECORDS[code].list_page))
