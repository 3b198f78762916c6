"""Prints an exported list or tally as a PDF, with its title and conditions above the table."""

from collections.abc import Sequence

from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.utils.html import escape, format_html, format_html_join
from django.utils.safestring import SafeString

from nerima_core.common.list_exports import Printout
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.tables.widths import measure_columns, measure_text
from nerima_core.exchange.slow_requests import continue_as_job
from nerima_core.printing import output, pdf
from nerima_core.printing.responses import pdf_response

# Widths are in half-width characters of the table's type (page.css).
_PORTRAIT = 110
_LANDSCAPE = 168
_LANDSCAPE_IN_SMALL_TYPE = 216
_PADDING = 2
_SHORTEST_WRAPPED = 16  # columns that would have to be narrower get smaller type instead
_CELLS_AT_ONCE = 1_000  # about two seconds
_LONGEST_UNBROKEN_HEADING = 12


def respond_with_pdf(request: HttpRequest, printout: Printout) -> HttpResponse:
    """Return the table as a PDF, or first a confirmation page if the fonts lack some of its characters.

    A browser's request for a long table goes on as a background job.
    """
    if len(printout.table.rows) * len(printout.table.columns) > _CELLS_AT_ONCE:
        continue_as_job(request)

    def print_table(allow_missing: bool) -> bytes:
        return pdf.render(output.checked([render_table(printout)], allow_missing=allow_missing), title=printout.title)

    return pdf_response(request, print_table, name=printout.name, record=printout.title, back=printout.back_url)


def render_table(printout: Printout) -> str:
    """Render the HTML fragment, on the paper and in the type size that the table's columns need."""
    table = printout.table
    needed = [
        max(width, min(measure_text(heading), _LONGEST_UNBROKEN_HEADING)) + _PADDING
        for heading, width in zip(table.columns, measure_columns(table.rows, len(table.columns)), strict=True)
    ]
    is_small = sum(min(width, _SHORTEST_WRAPPED) for width in needed) > _LANDSCAPE
    widths = _fit(needed, _LANDSCAPE_IN_SMALL_TYPE if is_small else _LANDSCAPE)
    shares = [(f"{100 * width / sum(widths):.2f}",) for width in widths]
    context = {
        "printout": printout,
        "is_wide": sum(needed) > _PORTRAIT,
        "is_small": is_small,
        "widths": format_html_join("", '<col style="width: {}%">', shares),
        # A template loop would take longer than the list's queries.
        "rows": format_html_join("\n", "<tr>{}</tr>", ((_render_cells(cells),) for cells in table.rows)),
    }
    return render_to_string("exchange/printed_table.html", context)


def _fit(needed: Sequence[int], room: int) -> list[int]:
    """Narrow only the widest columns until all fit into `room`, so that dates and short names stay on one line."""
    limit = next((most for most in range(max(needed), 1, -1) if sum(min(width, most) for width in needed) <= room), 1)
    return [min(width, limit) for width in needed]


def _render_cells(cells: Sequence[str]) -> SafeString:
    return SafeString("".join(map(_render_cell, cells)))


def _render_cell(text: str) -> str:
    if isinstance(text, FigureText):
        return format_html('<td class="figure">{}</td>', text)
    return f"<td>{escape(text)}</td>"
