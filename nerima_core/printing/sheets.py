"""The entry point for printable sheets (様式): registering them, choosing a layout and rendering HTML.

Apps register their sheets in `AppConfig.ready`.
"""

from collections.abc import Mapping
from datetime import date
from functools import cache
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.common.request_cache import request_cached
from nerima_core.common.text import SOFT_BREAK
from nerima_core.printing import glyphs, issued_layouts, request_layouts
from nerima_core.printing.catalog import Context, Issued, Layout, Sheet, Values, all_sheets, for_layout, get, register
from nerima_core.printing.errors import NoLayout
from nerima_core.printing.layout_validation import WORDING_ERRORS
from nerima_core.printing.models import SheetLayout

__all__ = [
    "Context",
    "Issued",
    "Layout",
    "Layouts",
    "Sheet",
    "Values",
    "all_sheets",
    "for_layout",
    "get",
    "layout_for",
    "register",
    "render_fragment",
]


def render_fragment(
    sheet: Sheet, values: Values, layout: Layout | SheetLayout, baseline: Values | None = None, *, standing: str = ""
) -> SafeString:
    """Render an official form as HTML for both screen and print, marking the values that differ from `baseline`.

    `standing` is a status mark to print on it, such as "not in force". Raises BrokenLayout if an error in the layout's
    wording makes rendering fail.
    """
    if isinstance(layout, SheetLayout):
        request_layouts.note_read(layout)
    mapping = layout if isinstance(layout, Mapping) else layout.as_mapping()
    try:
        html = render_to_string(sheet.template, sheet.context(values, mapping, baseline) | {"standing": standing})
    except WORDING_ERRORS as error:
        if refusal := request_layouts.broken_layout_error(mapping):
            raise refusal from error
        raise
    return SafeString(glyphs.with_line_breaks(html)) if SOFT_BREAK.search(html) else html


class Layouts:
    """All layout versions (様式の版) of one sheet, loaded once to choose the layout for many rows."""

    def __init__(self, sheet: Sheet) -> None:
        self._sheet = sheet
        self._all = list(SheetLayout.objects.filter(code=sheet.code))
        self._moments = cache(issued_layouts.issue_times)
        self._past = cache(issued_layouts.LayoutHistory)

    def of(self, row: Any, *, today: date) -> SheetLayout:
        """Return the layout for `row`, as `layout_for` does but without a query per row. Raises NoLayout.

        Unlike `layout_for`, it ignores `Sheet.layout_code` and uses the sheet's own code.
        """
        day, issued = self._sheet.form_date(row) or today, self._sheet.issued
        # Periods of one sheet never overlap (SheetLayout.clean), so at most one is found.
        layout = next((one for one in self._all if one.holds_on(day)), None)
        if layout is None:
            raise NoLayout(self._sheet.title, day)
        if layout.revised_at and issued and (key := issued.key(row)):
            moment = self._moments(issued).get(key)
            if moment and moment < layout.revised_at:
                return self._past(layout.code).layout(day, moment) or layout
        return layout


def layout_for(sheet: Sheet, row: Any, *, today: date) -> SheetLayout:
    """Return the layout in force on the row's form date, or on `today` for a draft. Raises NoLayout if there is none.

    For an issued document, return the layout as it was stored at the time of issue.
    """
    day = sheet.form_date(row) or today
    code = sheet.layout_code(row) if sheet.layout_code else sheet.code
    layout = layout_on(code, day)
    if layout is None:
        raise NoLayout(sheet.title, day)
    request_layouts.note_read(layout)
    if layout.revised_at and sheet.issued and (key := sheet.issued.key(row)):
        moment = issued_layouts.issue_times(sheet.issued, [key]).get(key)
        if moment and moment < layout.revised_at:
            return issued_layouts.LayoutHistory(code).layout(day, moment) or layout
    return layout


@request_cached
def layout_on(code: str, day: date) -> SheetLayout | None:
    """Return the currently stored version of the layout `code` that is in force on `day`, or None."""
    layout: SheetLayout | None = SheetLayout.objects.as_of(day).filter(code=code).order_by("valid_from").last()
    return layout
