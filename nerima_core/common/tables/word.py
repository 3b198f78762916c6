"""Reads the tables of a .docx, each as a sheet. The text around a table is among its asides."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.sheets import NOTHING, Book, Merge, NonCellContent, NonCellKind, SheetBuilder, SheetRow
from nerima_core.common.tables.word_styles import BULLET, W, is_on, properties
from nerima_core.common.tables.word_text import Block, Paragraph, TableRow, paragraphs, read_blocks

__all__ = ["W", "is_on", "properties", "read"]

_NODE_COST = 4  # against one of Excel


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """TableError when it is no .docx, too large, or has no table."""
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
    """The table that a block belongs to: its own, or the last before it."""

    last = 0

    def __call__(self, block: Block) -> int:
        self.last = block.table if isinstance(block, TableRow) else self.last
        return self.last


def _with_boxed_tables(blocks: Iterable[Block]) -> Iterator[Block]:
    """A table that was put into a text box, to place it on the page, is a table like the others."""
    for block in blocks:
        rows: list[Block] = []
        if isinstance(block, Paragraph) and block.boxes:
            rows = [one for box in block.boxes for one in box if isinstance(one, TableRow)]
            block.boxes = [[one for one in box if not isinstance(one, TableRow)] for box in block.boxes]
        yield from (block, *rows)


def _rows(
    blocks: Iterable[Block], merges: list[Merge], asides: list[NonCellContent], budget: Budget
) -> Iterator[SheetRow]:
    above: dict[int, int] = {}  # position → which of `merges` covers it in the row above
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
            text = only.text.strip()  # nearly every cell of a long table
        else:
            text, left = _texts(cell.blocks)
            unstruck |= {at: left} if left != text else {}
            asides += [one._replace(row=number, column=at) for one in _asides(cell.blocks)]
        cells += [text, *[""] * (cell.span - 1)]
    return SheetRow(number, cells, row.is_hidden, unstruck or NOTHING)


def _merge(row: TableRow, number: int, above: dict[int, int], merges: list[Merge], budget: Budget) -> dict[int, int]:
    """Adds the row's cells to `merges`, and returns the next row's `above`."""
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
    """As it is shown, and without what is struck through. A table within a cell gives a line for each paragraph."""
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
