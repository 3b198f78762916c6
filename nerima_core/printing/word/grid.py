"""Computes the grid positions of an HTML table's cells and the widths of its columns."""

from itertools import pairwise
from typing import NamedTuple

from nerima_core.printing.word.cascade import Node

_NARROWEST = 12.0


class Slot(NamedTuple):
    """The position of a table cell in one grid row, from column `start` up to but excluding `end`.

    `merge` is "restart" in the first row of a cell that spans rows, and "continue" in the others.
    """

    cell: Node
    start: int
    end: int
    merge: str | None = None


class GridRow(NamedTuple):
    node: Node
    is_header: bool
    slots: list[Slot]


def rows_of(table: Node) -> list[GridRow]:
    rows = []
    for group in table.elements("thead", "tbody", "tfoot"):
        below: dict[int, list[Slot]] = {}
        for number, row in enumerate(group.elements("tr")):
            slots, at = below.pop(number, []), 0
            for cell in row.elements("th", "td"):
                while covering := next((slot for slot in slots if slot.start <= at < slot.end), None):
                    at = covering.end
                depth = _span(cell, "rowspan")
                slot = Slot(cell, at, at + _span(cell, "colspan"), "restart" if depth > 1 else None)
                slots.append(slot)
                for later in range(number + 1, number + depth):
                    below.setdefault(later, []).append(slot._replace(merge="continue"))
            if slots:
                rows.append(GridRow(row, group.tag == "thead", sorted(slots, key=lambda slot: slot.start)))
    return rows


def columns_of(table: Node, rows: list[GridRow], width: float) -> tuple[list[int], list[float]]:
    """Return the grid lines at which any cell begins or ends, and the column widths between them.

    As in a fixed table layout, a column takes the width of its `col` or first-row cell, and the others share the rest.
    """
    edges = sorted({edge for row in rows for slot in row.slots for edge in (slot.start, slot.end)})
    columns = [col for group in table.elements("colgroup") for col in group.elements("col")]
    given = [col.length("width", width) for col in columns for _ in range(_span(col, "span"))]
    given = (given + [0] * edges[-1])[: edges[-1]]
    for cell, start, end, _ in rows[0].slots:
        if end - start == 1 and not given[start] and (own := cell.length("width", width)):
            given[start] = own + cell.length("padding-left") + cell.length("padding-right")
    rest = max((width - sum(given)) / max(given.count(0), 1), _NARROWEST)
    widths = [one or rest for one in given]
    return edges, [sum(widths[start:end]) * width / sum(widths) for start, end in pairwise(edges)]


def _span(node: Node, name: str) -> int:
    return int(node.attributes.get(name, 1))
