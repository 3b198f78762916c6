"""Normalizes the rows of an incident import file: merges continuation rows and separates department names."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache

from incidents.cases.sharing import line_of
from incidents.importing.department_cells import departments_in
from incidents.importing.table_book import DEPARTMENTS, KIND, NUMBER
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.rows import Record

_MERGED = 3  # the fewest merged cells with which a row without a number (番号) can continue the one above


def merge_continuation_rows(records: Sequence[Record]) -> list[Record]:
    """Merge consecutive rows that repeat one incident for each of its departments into a single record."""
    found: list[Record] = []
    for record in records:
        if found and _continues(found[-1], record):
            name = record.cells[DEPARTMENTS]
            found[-1].cells[DEPARTMENTS] += f"、{name}"
            words = f"{record.place}行目は同じ事故の続きと読み、所管に「{name[:40]}」を加えました。"
            found[-1].remarks.append(Remark(DEPARTMENTS, words))
        else:
            found.append(record)
    return found


def list_departments(records: Sequence[Record], is_known: Callable[[str], bool]) -> None:
    """Rewrite each department (所管) cell in place with its names separated by 「、」.

    This lets a name that the user has matched to a department be found in the cell.
    """
    names_in = cache(lambda cell: departments_in(cell, is_known))
    for record in records:
        with suppress(ValueError):  # the error is reported later, on the cell
            if len(names := names_in(record.cells.get(DEPARTMENTS, ""))) > 1:
                record.cells[DEPARTMENTS] = "、".join(map(line_of, names))


def _continues(above: Record, record: Record) -> bool:
    names = above.cells.get(DEPARTMENTS), record.cells.get(DEPARTMENTS)
    if not all(names) or names[0] == names[1] or not (record.cells.get(NUMBER) or len(record.merged) >= _MERGED):
        return False
    return all(
        text == above.cells.get(label) or (label == KIND and not text)
        for label, text in record.cells.items()
        if label != DEPARTMENTS
    )
