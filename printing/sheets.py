"""様式の登録簿: the sheets that the applications above can print. They register in their AppConfig.ready."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from printing.catalog import Context, Layout, Sheet, Values, all_sheets, for_layout, get, register
from printing.errors import NoLayout
from printing.models import SheetLayout

__all__ = [
    "Context",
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
    sheet: Sheet, values: Values, layout: Layout | SheetLayout, baseline: Values | None = None
) -> SafeString:
    """The sheet as HTML, the same for screen, preview, comparison and paper; what differs from `baseline` is marked."""
    mapping = layout if isinstance(layout, Mapping) else layout.as_mapping()
    return render_to_string(sheet.template, sheet.context(values, mapping, baseline))


class Layouts:
    """様式の版 of one sheet, read once for any number of rows."""

    def __init__(self, sheet: Sheet) -> None:
        self._sheet = sheet
        self._all = list(SheetLayout.objects.filter(code=sheet.code))

    def of(self, row: Any, *, today: date) -> SheetLayout:
        """As `layout_for`, without a statement."""
        day = self._sheet.form_date(row) or today
        # Periods of one sheet never overlap (SheetLayout.clean), so at most one is found.
        for layout in self._all:
            begun = layout.valid_from is None or layout.valid_from <= day
            if begun and (layout.valid_to is None or day < layout.valid_to):
                return layout
        raise NoLayout(self._sheet.title, day)


def layout_for(sheet: Sheet, row: Any, *, today: date) -> SheetLayout:
    """The layout in use on the form's day; a form without one (a draft) uses today's. NoLayout when there is none."""
    day = sheet.form_date(row) or today
    code = sheet.layout_code(row) if sheet.layout_code else sheet.code
    layout = SheetLayout.objects.as_of(day).filter(code=code).order_by("valid_from").last()
    if layout is None:
        raise NoLayout(sheet.title, day)
    return layout
