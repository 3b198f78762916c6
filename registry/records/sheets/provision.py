"""外部提供記録票: mirrors 第3号様式, since no source shows the form (domain.md §1.6)."""

from collections.abc import Mapping
from typing import Any

from nerima_core.printing.cells import Values
from registry.records.sheets.grounds import GROUND_PLACES, with_boxes
from registry.records.sheets.values import line_above, period_form

CODE = "provision-record"
TEMPLATE = "records/_sheet_record.html"


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: activity_number, department, activity_name, partner, purpose, period_from, period_to, continues_from,
    continuing_clause, items, kinds, kinds_other, grounds, act_grounds, ground_law, ground_reason, council_date,
    consultation_number, criterion_article, criterion_type, forms, forms_other, demanded_measures, responsible. With
    `baseline` (the same keys) what differs is marked.
    """
    form = period_form(values, with_boxes(layout, values), baseline)
    lines = ["period", "continues", *(["clause"] if values.get("continuing_clause") else [])]
    rows = [
        form.number_row("activity_number"),
        form.text_row("department"),
        form.text_row("activity_name"),
        form.text_row("partner"),
        form.text_row("purpose"),
        form.phrase_row("period_from", lines, ["period_from", "period_to", "continues_from", "continuing_clause"]),
        form.text_row("items"),
        form.option_row("kinds", ["kinds_other"]),
        form.optional_row("number_data"),
        form.option_row("grounds", GROUND_PLACES),
        form.optional_row("foreign_country"),
        form.option_row("forms", ["forms_other"], inline=True),
        form.text_row("demanded_measures"),
        form.text_row("responsible"),
    ]
    return {
        "sheet": form.heading(),
        "is_compact": layout["wording"].get("is_compact", False),
        "end": line_above(form),
        "rows": [row for row in rows if row],
    }
