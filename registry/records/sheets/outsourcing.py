"""外部委託記録票: the fields of the ward's papers on outsourcing (domain.md §1.8, §6.4)."""

from collections.abc import Mapping
from typing import Any

from nerima_core.printing.cells import Values
from registry.records.sheets.council_reference import shows_bracket
from registry.records.sheets.subcontracts import with_consent_labels
from registry.records.sheets.values import line_above, period_form

CODE = "outsourcing-record"
TEMPLATE = "records/_sheet_record.html"


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: activity_number, department, activity_name, subject, purpose, work, partner, period_from, period_to,
    continues_from, continuing_clause, items, media, volume, subcontracts, contract, protection, council_date,
    consultation_number (the figure alone), responsible. With `baseline` (the same keys) what differs is marked.
    """
    form = period_form(with_consent_labels(values, layout), layout, baseline and with_consent_labels(baseline, layout))
    lines = ["period", "continues", *(["clause"] if values.get("continuing_clause") else [])]
    council = form.phrase_row("council_date", ["council"], ["council_date", "consultation_number"])
    rows = [
        form.number_row("activity_number"),
        form.text_row("department"),
        form.text_row("activity_name"),
        form.text_row("subject"),
        form.text_row("purpose"),
        form.text_row("work"),
        form.text_row("partner"),
        form.phrase_row("period_from", lines, ["period_from", "period_to", "continues_from", "continuing_clause"]),
        form.text_row("items"),
        form.text_row("media"),
        form.text_row("volume"),
        form.text_row("subcontracts"),
        form.text_row("contract"),
        form.text_row("protection"),
        council if shows_bracket(values, layout) else None,
        form.text_row("responsible"),
    ]
    return {"sheet": form.heading(), "end": line_above(form), "rows": [row for row in rows if row]}
