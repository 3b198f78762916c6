"""Reads each table of a .docx file as a sheet. The text around a table goes into the sheet's `asides`."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.sheets import NOTHING, Book, Merge, NonCellContent, NonCellKind, SheetBuilder, SheetRow
from nerima_core.common.tables.word_styles import BULLET, W, is_on, properties
from nerima_core.common.tables.word_text import Block, Paragraph, TableRow, paragraphs, read_blocks

__all__ = ["W", "is_on", "properties", "read"]

_NODE_COST = 4  # budget cost of one XML node; a node of an Excel file costs 1


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read each non-empty table of a .docx file as a sheet. A nested table becomes text in its outer cell.

    Raises TableError if the file is not a valid .docx, is too large, or has no table.
    """
    builder = SheetBuilder(budget)
    asides: list[NonCellContent] = []
    for _, blocks in groupby(_with_boxed_tables(read_blocks(content, builder.budget, cost=_NODE_COST)), _Tables()):
        merges: list[Merge] = []
        rows = list(_rows(blocks, merges, asides, builder.budget))
        if rows:
            builder.add(f"表{len(builder.sheets) + 1}", rows, merges, asides=asides)
            asides = []
    if not builder.sheets:
        raise TableError("Wordファイルに表がありません。取り込めるのは、表に書かれた内容だけです。")
    return Book(name, "docx", builder.sheets)


class _Tables:
    """A `groupby` key that maps a block to the number of its table, or of the last table before it."""

    last = 0

    def __call__(self, block: Block) -> int:
        self.last = block.table if isinstance(block, TableRow) else self.last
        return self.last


def _with_boxed_tables(blocks: Iterable[Block]) -> Iterator[Block]:
    """Yield the blocks, moving the table rows out of a paragraph's text boxes to follow that paragraph.

    Authors put a table into a text box just to position it on the page, so it is read like any other table.
    """
    for block in blocks:
        rows: list[Block] = []
        if isinstance(block, Paragraph) and block.boxes:
            rows = [one for box in block.boxes for one in box if isinstance(one, TableRow)]
            block.boxes = [[one for one in box if not isinstance(one, TableRow)] for box in block.boxes]
        yield from (block, *rows)


def _rows(
    blocks: Iterable[Block], merges: list[Merge], asides: list[NonCellContent], budget: Budget
) -> Iterator[SheetRow]:
    above: dict[int, int] = {}  # column position → index of the range in `merges` that covers it in the row above
    number = 0
    for block in blocks:
        if isinstance(block, TableRow):
            number += 1
            yield _row(block, number, asides)
            above = _merge(block, number, above, merges, budget)
            continue
        if isinstance(block, Paragraph) and block.text.strip():
            asides.append(NonCellContent(NonCellKind.PARAGRAPH, _texts([block])[0], number))
        asides += [one._replace(row=number) for one in _asides([block])]


def _row(row: TableRow, number: int, asides: list[NonCellContent]) -> SheetRow:
    cells = [""] * min(row.before, limits.MAX_COLUMNS)
    unstruck: dict[int, str] = {}
    for cell in row.cells:
        at = len(cells)
        limits.check_columns(at + cell.span)
        only = cell.blocks[0] if len(cell.blocks) == 1 else None
        if isinstance(only, Paragraph) and not (only.number or only.struck or only.asides or only.boxes):
            text = only.text.strip()  # fast path: nearly every cell of a long table
        else:
            text, left = _texts(cell.blocks)
            unstruck |= {at: left} if left != text else {}
            asides += [one._replace(row=number, column=at) for one in _asides(cell.blocks)]
        cells += [text, *[""] * (cell.span - 1)]
    return SheetRow(number, cells, row.is_hidden, unstruck or NOTHING)


def _merge(row: TableRow, number: int, above: dict[int, int], merges: list[Merge], budget: Budget) -> dict[int, int]:
    """Record the row's merged cells in `merges`, and return a dict from column position to index in `merges`.

    The result is passed as `above` for the next row.
    """
    at = min(row.before, limits.MAX_COLUMNS)
    here: dict[int, int] = {}
    for cell in row.cells:
        right = at + cell.span - 1
        is_joined = (cell.joins_above and number > 1) or (cell.joins_left and at > 0)
        index = (above.get(at) if cell.joins_above else here.get(at - 1)) if is_joined else None
        if index is None and (is_joined or cell.span > 1):
            budget.spend("ranges")
            index = len(merges)
            top, left = number - (is_joined and cell.joins_above), at - (is_joined and not cell.joins_above)
            merges.append(Merge(top, left, number, right))
        if index is not None:
            merges[index] = merges[index]._replace(bottom=number, right=max(right, merges[index].right))
            here |= dict.fromkeys(range(at, right + 1), index)
        at = right + 1
    return here


def _texts(blocks: list[Block]) -> tuple[str, str]:
    """Return the blocks' displayed text, and that text without its struck-through parts.

    Each paragraph, also in a nested table, gives one line.
    """
    lines = [("" if one.number == BULLET else one.number and f"{one.number} ", one) for one in paragraphs(blocks)]
    text = "\n".join([number + one.text for number, one in lines]).strip()
    if not any(one.struck for _, one in lines):
        return text, text
    return text, "\n".join(one.unstruck and number + one.unstruck for number, one in lines).strip()


def _asides(blocks: Iterable[Block]) -> Iterator[NonCellContent]:
    for block in blocks:
        if isinstance(block, NonCellContent):
            yield block
        elif isinstance(block, TableRow):
            yield from _asides(inner for cell in block.cells for inner in cell.blocks)
        else:
            yield from block.asides
            for box in block.boxes:
                yield from (NonCellContent(NonCellKind.TEXT_BOX, _texts(box)[0]), *_asides(box))
