"""Builds the data of the import review page: a part of the uploaded sheet, and the entries as they will be stored."""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import Day
from nerima_core.exchange.columns import Column
from nerima_core.exchange.importing.cell_outcomes import CellOutcome
from nerima_core.exchange.importing.operations import Range
from nerima_core.exchange.models import ImportRow, ImportSheetPart

_ISO_DAY = re.compile(r"\d{4}-\d\d-\d\d")
_RANK = [
    CellOutcome.OPEN,
    CellOutcome.STORED,
    CellOutcome.HEADING,
    CellOutcome.LEFT_OUT,
]  # a row gets the first of these outcomes that any of its cells has


def part_at(report: Mapping[str, Any], sheet: int | None, row: int, page: int) -> int | None:
    """Return the index of the chunk of an uploaded sheet that the import review page shows for `row` of `sheet`.

    `report["parts"]` lists the chunks as (sheet, first row, page); return None if it is empty. Without a matching
    sheet, return the chunk for that `page` of imported entries.
    """
    parts = list(enumerate(report.get("parts", ())))
    if own := [(at, first) for at, (index, first, _) in parts if index == sheet]:
        return max((at for at, first in own if first <= row), default=own[0][0])
    read = [(at, own_page) for at, (index, _, own_page) in parts if not report["grid"][index]["why"]]
    return next((at for at, own_page in read if own_page >= page), read[-1][0] if read else 0 if parts else None)


def grid(part: ImportSheetPart, chosen: Range | None) -> dict[str, Any]:
    """Return the template context for drawing a part of an uploaded sheet, with the `chosen` range highlighted.

    Its `rows` are (number, outcome, cells), and each cell is a dict.
    """

    def is_chosen(number: int, at: int) -> bool:
        return chosen is not None and chosen.top <= number <= chosen.bottom and chosen.left <= at <= chosen.right

    rows = []
    for number, drawn in part.content["rows"]:
        cells = [
            {"at": at, "text": text, "fate": fate and CellOutcome(fate), "words": words, "across": across, "down": down}
            | {"is_chosen": is_chosen(number, at)}
            for at, text, fate, words, across, down in drawn
        ]
        fates = {cell["fate"] for cell in cells}
        rows.append((number, next((fate for fate in _RANK if fate in fates), None), cells))
    letters = [column_letter(at) for at in range(part.content["width"])]
    return {"rows": rows, "letters": letters, "is_turned": part.content["is_turned"], "last_row": rows[-1][0]}


class Value(NamedTuple):
    """One value of an imported entry, as the review page shows it.

    edits      the heading under which a correction is stored; empty if the value cannot be corrected
    text       the initial text for a correction
    file_text  the cell's text in the file; None if the file has no such cell
    fill       the name of the input field, if the value is required but empty
    """

    label: str
    shown: str
    edits: str
    text: str
    cell: str
    file_text: str | None
    faults: list[str]
    before: str | None
    is_corrected: bool
    is_open: bool
    fill: str


def values(row: ImportRow, labels: Sequence[str], columns: Mapping[str, Column]) -> list[Value]:
    """Return the import row's value for each heading in `labels`, prepared for the review page."""
    stored = dict(row.values)
    return [_value(row, stored, columns[label]) for label in labels]


def _value(row: ImportRow, stored: Mapping[str, str], column: Column) -> Value:
    """Build the review page's Value for one column of an import row.

    A value that is invalid, or is stored within another column, shows the text that was read.
    """
    label, origin = column.label, row.origin
    edits = origin.get("stands_for", {}).get(label, label) if origin else ""
    shown = stored.get(label, "")
    cell, file_text, read = "", None, None
    if own := origin.get("cells", {}).get(edits):
        cell, file_text, read = (stored.get(edits, shown) if text is None else text for text in own)
    faults = [(value, message) for name, value, message in row.faults if name == label]
    if faults:
        shown = faults[0][0]
    elif not column.exported:
        shown = shown or read or ""
    elif isinstance(column.widget, Day):
        shown = _ISO_DAY.sub(lambda day: format_date(date.fromisoformat(day[0]), "short"), shown)
    return Value(
        label=label,
        shown=shown,
        edits=edits,
        text=read or shown,
        cell=cell,
        file_text=file_text,
        faults=[message for _, message in faults],
        before=next((before for name, before, _ in row.changes if name == label), None),
        is_corrected=edits in origin.get("corrected", ()),
        is_open=bool(faults) or label in origin.get("asked", ()),
        fill=f"fill_{row.line}_{column.attribute}" if faults and edits and not (shown or read) else "",
    )
