"""Where the headings of a table stand, and what heading each column has."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.tables.sheets import SheetRow
from nerima_core.exchange.importing.cell_markings import filled
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.rows import SourceColumn

FIRST_ROWS = 30  # among which the header stands
DEEPEST = 3  # rows of a header
NO_HEADING = "（{letter}列）"
Parts = dict[int, tuple[str, ...]]  # position → its heading, from the upper row down


class Header(NamedTuple):
    """`rows[start:end]` of a sheet, and how many of the register's columns they name."""

    start: int
    end: int
    score: int


def find_header(rows: Sequence[SheetRow], headings: Headings, told: int | None = None) -> Header:
    """The rows that name most columns; where none names any, the first of the widest."""
    starts = [at for at, row in enumerate(rows) if row.number >= told][:1] if told else range(len(rows[:FIRST_ROWS]))
    if not starts:
        return Header(len(rows), len(rows), 0)
    spans = [(start, start + depth) for depth in range(1, DEEPEST + 1) for start in starts]
    found = [
        Header(start, end, headings.score(parts_of(rows[start:end]).values()))
        for start, end in spans
        if end <= len(rows) and all(_is_subheading(rows[at - 1], rows[at]) for at in range(start + 1, end))
    ]
    start, end, _ = max(found, key=lambda one: (one.score, 0 if one.score else len(filled(rows[one.start]))))
    while not told and start and is_joined(rows[start]) and end - start < DEEPEST:
        start -= 1
    while end < len(rows) and end - start < DEEPEST and _continues_header(rows[start:end], rows[end], headings):
        end += 1
    return Header(start, end, headings.score(parts_of(rows[start:end]).values()))


def is_joined(row: SheetRow) -> bool:
    """Whether a cell is merged with the one above it."""
    return any(map(row.continues, row.covered))


def _is_subheading(upper: SheetRow, lower: SheetRow) -> bool:
    """Two rows of one header leave gaps in each other; an entry under a header does not fill the header's gaps."""
    above = filled(upper)
    return len(above) > 1 and (is_joined(lower) or bool(set(filled(lower)) - set(above)))


def _continues_header(header: Sequence[SheetRow], row: SheetRow, headings: Headings) -> bool:
    """Whether `row` holds subheadings that name nothing of the register, as 氏名 and 住所 under 記録項目."""
    if is_joined(row):
        return True
    named = filled(header[-1])
    gaps = [at for at in filled(row) if named and at > named[0] and at not in named]
    required = [at for at in named if (label := headings.label_of(header[-1].at(at))) and label in headings.required]
    return bool(gaps and required) and not any(row.at(at) for at in required)


def parts_of(header: Sequence[SheetRow]) -> Parts:
    """The headings that some whole rows give."""
    parts: Parts = {}
    for index, row in enumerate(header):
        parts = stacked(parts, row, -1, is_merged=bool(index and header[index - 1].covered))
    return parts


def stacked(above: Parts, row: SheetRow, mask: int, *, is_merged: bool) -> Parts:
    """The headings of the cells in `mask` under those of the row above.

    Where that row has no merges, as in a CSV, an upper heading holds for the lower ones up to the next.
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


def sources_of(parts: Parts, merged: Mapping[int, object], *, is_turned: bool) -> dict[int, SourceColumn]:
    """A column for each heading. One that stands over several narrow columns, or again in a 単票, is one."""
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


def distinct(sources: Mapping[int, SourceColumn]) -> list[SourceColumn]:
    """Each once, in their order."""
    return list({id(source): source for _, source in sorted(sources.items())}.values())
