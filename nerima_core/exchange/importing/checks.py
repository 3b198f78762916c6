"""The dry run of an import (取込みの確認): reads files and works out what they would change in a register.

Nothing is written or stored here.
"""

import hashlib
import json
from collections.abc import Sequence
from datetime import date

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import read_as_seen
from nerima_core.common.tables.sheets import Book
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.errors import ColumnsMissing, Unreadable
from nerima_core.exchange.importing.workbook_reader import ParsedImport, parse_workbooks
from nerima_core.exchange.options import Options
from nerima_core.exchange.registers import Register
from nerima_core.exchange.resources import Checked, RegisterResource, Step, no_step
from nerima_core.history.errors import DomainError


def read(name: str, content: bytes) -> Book:
    """Read one uploaded file into a `Book` of sheets. Raises Unreadable."""
    return read_all([(name, content)])[0]


def read_all(files: Sequence[tuple[str, bytes]]) -> list[Book]:
    """Read each (name, content) pair into a `Book` of sheets. Raises Unreadable with the TableError's message."""
    books, named, budget = [], "", Budget()
    try:
        limits.check_files([len(content) for _, content in files])
        for name, content in files:
            named = f"{name}：" if len(files) > 1 else ""
            books.append(read_as_seen(name, content, budget))
    except TableError as refusal:
        raise Unreadable(f"{named}{refusal}") from refusal
    return books


def interpret(register: Register, books: Sequence[Book], options: Options) -> ParsedImport:
    """Parse the files' sheets into entries that are keyed by the register's headings. Raises Unreadable."""
    if not any(sheet.rows for book in books for sheet in book.sheets):
        raise Unreadable("表にデータがありません。")
    try:
        return parse_workbooks(books, register.resource().columns, options)
    except TableError as refusal:
        raise Unreadable(str(refusal)) from refusal


def check(
    register: Register,
    table: Book | ParsedImport,
    *,
    today: date,
    options: Options | None = None,
    locking: bool = False,
    step: Step = no_step,
) -> tuple[RegisterResource, Checked]:
    """Validate a table against a register without saving; return the resource that can write it, and the checked rows.

    Raises a DomainError if no row can be checked, for example because required columns are missing.
    """
    options = options or Options()
    found = table if isinstance(table, ParsedImport) else interpret(register, [table], options)
    if found.refusals:
        raise Unreadable(found.refusals[0])
    resource = register.resource()
    labels = [*found.labels, *(label for label in options.constants if label not in found.labels)]
    if missing := resource.missing(labels):
        raise ColumnsMissing(missing, found=[*found.sources])
    if not found.records:
        left_out = len(found.omitted)
        more = f"表題、取消線、非表示、記入例などの{left_out:,}件は、取り込まない行としました。" if left_out else ""
        raise DomainError(f"見出しの下に行がありません。{more}")
    checked = resource.check_records(
        found.records, labels, options, today=today, encoding=found.encoding, locking=locking, step=step
    )
    return resource, checked


def digest(checked: Checked) -> str:
    """Return a hash of the result of an import's dry run, which the user reviews.

    It covers each row's outcome, changes and errors, so it differs if any of those do.
    """
    seen = hashlib.sha256()
    for draft in checked.drafts:
        seen.update(json.dumps(_seen(draft), ensure_ascii=False).encode())
    return seen.hexdigest()


def _seen(draft: Draft) -> list[object]:
    changes = [[change.column, change.before, change.after] for change in draft.changes]
    faults = [[fault.column, fault.message] for fault in draft.faults]
    return [draft.line, draft.outcome, draft.words, draft.state.get("id"), changes, faults]
