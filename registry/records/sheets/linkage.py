"""電算結合記録票（第5号様式）: its boxes, in the order of the paper."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from django.utils.html import escape

from nerima_core.printing.cells import Filler, PrintedRow, Values
from registry.records.sheets.council_reference import shows_bracket

CODE = "linkage-record"
TEMPLATE = "records/_sheet_record.html"
_TERM = {"linked_until": "linked_until", "clause": "continuing_clause"}  # a phrase, and the value that it prints


def context(values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> dict[str, Any]:
    """The template's context from texts as printed; a key that is missing prints as the layout's blank.

    `values`: activity_number ("0701-01" or ""), department, activity_name, purpose, linked_on, council_date,
    consultation_number (the figure alone), changed_on, change_council_date, change_consultation_number, partner,
    provided_items, received_items, responsible. With `baseline` (the same keys) what differs from it is marked.
    """
    form = Filler(values, layout, baseline)

    def lines(day: str, bracket: str) -> list[str]:
        return [day, bracket] if shows_bracket(values, layout, bracket) else [day]

    # The wording of a sheet that was submitted earlier has no phrase for how long the linkage lasts.
    term = {phrase: name for phrase, name in _TERM.items() if phrase in form.wording["phrases"]}
    term_lines = [phrase for phrase, name in term.items() if values.get(name)]
    rows = [
        form.number_row("activity_number"),
        form.text_row("department"),
        form.text_row("activity_name"),
        form.text_row("purpose"),
        form.phrase_row(
            "linked_on",
            [*lines("linked_on", "council"), *term_lines],
            ["linked_on", "council_date", "consultation_number", *term.values()],
        ),
        _with_partner_start(
            form.phrase_row(
                "changed_on",
                lines("changed_on", "change_council"),
                ["changed_on", "change_council_date", "change_consultation_number"],
            ),
            values.get("partner_start"),
        ),
        form.text_row("partner"),
        form.block_row("items", ["provided_items", "received_items"]),
        form.text_row("responsible"),
    ]
    return {"sheet": form.heading(), "end": values.get("end", ""), "rows": rows}


def _with_partner_start(row: PrintedRow, day: object) -> PrintedRow:
    if not day:
        return row
    return replace(row, content=[*row.content, escape(f"（この相手方との結合は、{day}から）")])
