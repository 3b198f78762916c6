"""Finds the header rows of an imported table and works out each column's heading."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.tables.sheets import SheetRow
from nerima_core.exchange.importing.cell_markings import filled_positions
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.rows import SourceColumn

FIRST_ROWS = 30  # the header is looked for among this many first rows
MAX_HEADER_ROWS = 3  # the most rows that a header can have
NO_HEADING = "（{letter}列）"
Parts = dict[int, tuple[str, ...]]  # column index → the parts of its heading, from the top row down


class Header(NamedTuple):
    """The header found in an imported sheet: it is `rows[start:end]`, and `score` expected columns match it."""

    start: int
    end: int
    score: int


def find_header(rows: Sequence[SheetRow], headings: Headings, told: int | None = None) -> Header:
    """Return the header rows that match the most register columns, or the first row with the most cells if none match.

    `told` is the row number at which the user says that the header begins; None searches the first `FIRST_ROWS` rows.
    The header is empty if there is no such row.
    """
    starts = [at for at, row in enumerate(rows) if row.number >= told][:1] if told else range(len(rows[:FIRST_ROWS]))
    if not starts:
        return Header(len(rows), len(rows), 0)
    spans = [(start, start + depth) for depth in range(1, MAX_HEADER_ROWS + 1) for start in starts]
    found = [
        Header(start, end, headings.score(heading_parts(rows[start:end]).values()))
        for start, end in spans
        if end <= len(rows) and all(_is_subheading(rows[at - 1], rows[at]) for at in range(start + 1, end))
    ]
    start, end, _ = max(found, key=lambda one: (one.score, 0 if one.score else len(filled_positions(rows[one.start]))))
    while not told and start and is_merged_with_above(rows[start]) and end - start < MAX_HEADER_ROWS:
        start -= 1
    while end < len(rows) and end - start < MAX_HEADER_ROWS and _continues_header(rows[start:end], rows[end], headings):
        end += 1
    return Header(start, end, headings.score(heading_parts(rows[start:end]).values()))


def is_merged_with_above(row: SheetRow) -> bool:
    """Return whether any cell of the row is merged with the cell above it."""
    return any(map(row.continues, row.covered))


def _is_subheading(upper: SheetRow, lower: SheetRow) -> bool:
    """Return whether `lower` can be the second row of a header whose first row is `upper`.

    `upper` must have at least two filled cells, and `lower` must be merged with it or fill one of its gaps. A data row
    rarely does either.
    """
    above = filled_positions(upper)
    return len(above) > 1 and (is_merged_with_above(lower) or bool(set(filled_positions(lower)) - set(above)))


def _continues_header(header: Sequence[SheetRow], row: SheetRow, headings: Headings) -> bool:
    """Return whether `row` belongs to the header, although it may match no register column.

    An example is the subheadings 氏名 and 住所 under 記録項目.
    """
    if is_merged_with_above(row):
        return True
    named = filled_positions(header[-1])
    gaps = [at for at in filled_positions(row) if named and at > named[0] and at not in named]
    required = [at for at in named if (label := headings.label_of(header[-1].at(at))) and label in headings.required]
    return bool(gaps and required) and not any(row.at(at) for at in required)


def heading_parts(header: Sequence[SheetRow]) -> Parts:
    """Return a dict from column index to that column's heading parts in the header rows, from the top down."""
    parts: Parts = {}
    for index, row in enumerate(header):
        parts = stack_headings(parts, row, -1, is_merged=bool(index and header[index - 1].covered))
    return parts


def stack_headings(above: Parts, row: SheetRow, mask: int, *, is_merged: bool) -> Parts:
    """Add the cells of `row` as subheadings under the headings `above`, for the columns in the bit `mask`.

    If the row above has no merged cells (`is_merged` is false), as in a CSV, an upper heading applies to the adjacent
    lower ones up to the next upper heading.
    """
    parts: Parts = {}
    upper: tuple[str, ...] = ()
    for at in range(max(row.width, max(above, default=-1) + 1)):
        text = "".join(row.shown(at).splitlines()).strip()[:200] if mask >> at & 1 else ""
        upper = above.get(at) or (upper if text and not is_merged else ())
        if mask >> at & 1 and (upper or text):
            parts[at] = (*upper, text) if text and text not in upper else upper
        upper = upper if text else ()
    return parts


def source_columns(parts: Parts, merged: Mapping[int, object], *, is_turned: bool) -> dict[int, SourceColumn]:
    """Return a dict from column index to a SourceColumn for its heading.

    Columns under one merged heading share a SourceColumn. So do repeated headings in a transposed sheet, such as a
    single-record form (単票).
    """
    found: dict[int, SourceColumn] = {}
    seen: dict[tuple[str, ...], SourceColumn] = {}
    for at, heading in sorted(parts.items()):
        letter = "" if is_turned else column_letter(at)
        if heading == parts.get(at - 1) and at in merged:
            found[at] = found[at - 1]
        elif heading not in seen:
            found[at] = seen[heading] = SourceColumn(heading, letter)
        else:
            found[at] = (
                seen[heading] if is_turned else SourceColumn(heading, letter, suffix=NO_HEADING.format(letter=letter))
            )
    return found


def distinct_columns(sources: Mapping[int, SourceColumn]) -> list[SourceColumn]:
    """Return the source columns from left to right, without duplicates."""
    return list({id(source): source for _, source in sorted(sources.items())}.values())
