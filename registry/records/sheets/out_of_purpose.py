"""目的外利用記録票（第3号様式）: its boxes, in the order of the paper (domain.md §1.5)."""

from collections.abc import Mapping
from typing import Any

from nerima_core.printing.cells import Values
from registry.records.sheets.grounds import GROUND_PLACES, with_boxes
from registry.records.sheets.values import line_above, period_form

CODE = "out-of-purpose-record"
TEMPLATE = "records/_sheet_record.html"


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: using_number, using_department, using_activity_name, purpose, providing_number, providing_department,
    providing_activity_name, period_from, period_to, continues_from, kinds, kinds_other, grounds, ground_law,
    council_date, consultation_number (the figure alone), criterion_article, criterion_type, forms, forms_other,
    responsible. kinds, grounds and forms are lists of the codes in the layout's option lists; `act_grounds` are the
    codes of the Act's boxes, where these hold (records.sheets.grounds). With `baseline` (the same keys) what differs
    from it is marked.
    """
    form = period_form(values, with_boxes(layout, values), baseline)
    rows = [
        form.number_row("using_number"),
        form.text_row("using_department"),
        form.text_row("using_activity_name"),
        form.text_row("purpose"),
        form.number_row("providing_number"),
        form.text_row("providing_department"),
        form.text_row("providing_activity_name"),
        form.phrase_row("period_from", ["period", "continues"], ["period_from", "period_to", "continues_from"]),
        form.option_row("kinds", ["kinds_other"]),
        form.optional_row("number_data"),
        form.option_row("grounds", GROUND_PLACES),
        form.option_row("forms", ["forms_other"], inline=True),
        form.text_row("responsible"),
    ]
    return {
        "sheet": form.heading(),
        "is_compact": layout["wording"].get("is_compact", False),
        "end": line_above(form),
        "rows": [row for row in rows if row],
    }
