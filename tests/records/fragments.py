"""A record's official sheet as HTML."""

from django.utils import timezone

from nerima_core.printing import sheets
from registry.records.sheets.kinds import kind_of


def sheet_fragment(record):
    sheet = sheets.get(kind_of(record).sheet_code)
    layout = sheets.layout_for(sheet, record, today=timezone.localdate())
    return sheets.render_fragment(sheet, sheet.values(record), layout)
