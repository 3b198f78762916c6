"""Saves an import's column and value mappings and sheet operations, for reuse with the next file of the same layout."""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Q

from nerima_core.common.tables.sheets import Book
from nerima_core.common.text import name_key
from nerima_core.exchange.importing import single_record_sheets
from nerima_core.exchange.importing.cell_markings import MAX_TRANSPOSED_ROWS
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.importing.header_detection import find_header
from nerima_core.exchange.importing.operations import Operation, OperationKind
from nerima_core.exchange.importing.workbook_reader import ParsedImport, layouts_of
from nerima_core.exchange.models import ImportMatching
from nerima_core.exchange.options import Options
from nerima_core.exchange.registers import Register
from nerima_core.history.write_context import Actor

_TURNS = (OperationKind.SWAP, OperationKind.FORM)
MOST_ANSWERS = 500


def recall(register: Register, books: Sequence[Book], options: Options) -> tuple[str, Options]:
    """Return a hash of the imported files' headings, and `options` merged over the settings saved for such files.

    If `options.is_complete`, the saved settings are not used.
    """
    key = _marked_signature(books, options.operations) or _detected_signature(
        books, Headings(register.resource().columns, {})
    )
    if options.is_complete:
        return key, options
    candidates = ImportMatching.objects.filter(Q(signature=key) | ~Q(operations=[]), register=register.code)
    fitting = [
        one for one in candidates.order_by("-pk") if (_marked_signature(books, one.operations) or key) == one.signature
    ]
    kept = max(fitting, key=lambda one: bool(one.operations), default=None)
    if kept is None or not (kept.columns or kept.values or kept.operations or kept.accepted):
        return key, options
    values = {
        label: kept.values.get(label, {}) | options.values.get(label, {}) for label in kept.values | options.values
    }
    said = {"columns": kept.columns | options.columns, "operations": kept.operations + options.operations}
    return kept.signature, replace(options, values=values, is_remembered=True, lasting=kept.accepted, **said)


def last_constants(register: str, key: str) -> dict[str, str]:
    """Return the fixed values that the user last applied to every row of an imported file with this layout.

    `key` is the hash of the file's headings. The values may not suit this file, so callers only suggest them.
    """
    kept = ImportMatching.objects.filter(register=register, signature=key)
    return kept.values_list("constants", flat=True).first() or {}


def _signature(words: Iterable[str]) -> str:
    keys = sorted({name_key(word) for word in words} - {""})
    return hashlib.sha256("\n".join(keys).encode()).hexdigest() if keys else ""


def _detected_signature(books: Sequence[Book], headings: Headings) -> str:
    """Return a hash of an imported file's column headings, by which later files of the same layout are recognized.

    The headings are detected automatically, on the sheet that matches the most register columns.
    """
    found: list[tuple[int, list[str]]] = []
    for rows in (sheet.rows for book in books for sheet in book.sheets if sheet.rows):
        header = find_header(rows, headings)
        down = single_record_sheets.left_side_labels(rows, headings)
        if len(down) > max(header.score, 1) and not down.isdisjoint(headings.required):
            found.append(
                (len(down), [word for word in single_record_sheets.first_cells(rows) if headings.label_of(word)])
            )
        else:
            found.append((header.score, [cell for row in rows[header.start : header.end] for cell in row.cells]))
    return _signature(max(found, key=lambda one: one[0], default=(0, []))[1])


def _marked_signature(books: Sequence[Book], operations: list[dict[str, Any]]) -> str:
    """Return a hash of the cells that the user declared as an imported file's headings, or "" if there are none.

    These are the cells that `operations` mark as headings or, failing that, the first column of a range that they
    transpose.
    """
    words: list[str] = []
    for layout in layouts_of(books, Options(operations=operations)) if operations else ():
        told = [one for one in layout.operations if not one.undoes]
        ranges = [one.range for one in told if one.kind == OperationKind.HEADING]
        for cells in ranges or [one.range._replace(right=one.range.left) for one in told if one.kind in _TURNS]:
            rows = layout.within(cells)[:MAX_TRANSPOSED_ROWS]
            words += [
                f"{at} {text}" for row in rows for at, text in enumerate(row.cells) if text and cells.mask >> at & 1
            ]
    return _signature(words)


def reusable_operations(found: ParsedImport) -> list[dict[str, Any]]:
    """Return, as JSON, the user's operations on an imported file's cell ranges, for reuse with a similar file.

    An operation is, for example, marking a range as headings or excluding it.
    """
    operations: dict[Operation, None] = {}
    for one in (one for layout in found.layouts for one in layout.lasting):
        operations.pop(one, None)  # the later of two equal ones decides
        operations[one] = None
    return [one.as_json() for one in operations]


def remember(
    register: str, key: str, options: Options, *, actor: Actor, reason: str, operations: list[Any] | None = None
) -> None:
    """Save the user's import settings for reuse with later files whose headings have the hash `key`.

    The settings are the column and value mappings, the operations on cell ranges, the latest reusable answers
    (`Options.lasting`), and the fixed values for every row. Cell corrections and `Options.corrects` are not saved,
    because they apply to one file only. With `operations` None, the saved operations stay.
    """
    kept = ImportMatching.objects.filter(register=register, signature=key).first()
    kept = kept or ImportMatching(register=register, signature=key)
    said = (options.columns, options.values, kept.operations if operations is None else operations)
    answers = (options.lasting[-MOST_ANSWERS:], kept.constants | options.constants)
    if (kept.columns, kept.values, kept.operations, kept.accepted, kept.constants) != (*said, *answers):
        kept.columns, kept.values, kept.operations, kept.accepted, kept.constants = *said, *answers
        kept.save_as(actor, action="import_register", reason=reason)
