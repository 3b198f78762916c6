"""Parses the plain text that staff enter into the blocks of a document, without changing any text.

Each line is one block:
- 「【区が講じる保護措置】」 or 「＜現行の業務＞」 alone on a line: a subheading within the section;
- 「1 概要」, 「２　対象」: a numbered heading;
- 「(1)…」, 「（１）…」, 「①…」, 「1．…」, 「ア …」, 「・…」, 「※…」: a list item with a hanging indent;
- 「［図：システム構成図］」: the attached image with that name;
- 「類型｜事例」: a table row; a row whose first cell is empty continues the row above;
- an empty line: a gap; anything else: a paragraph.

A block stores offsets into the text, so that change marks (`printing.text_diff`) can be applied at the right places.
"""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import Enum
from typing import NamedTuple

from nerima_core.printing.prose.paste_cleanup import BAR


class BlockKind(Enum):
    """The kind of a parsed block of text, such as a heading, a list item or a table."""

    HEADING = "heading"
    GROUP = "group"
    ITEM = "item"
    PROSE = "prose"  # a sentence: its first line is indented
    LINE = "line"  # a name, an address, a list of items
    TABLE = "table"
    FIGURE = "figure"
    GAP = "gap"


class Span(NamedTuple):
    """The start and end offsets of a part of a text."""

    start: int
    end: int


@dataclass(frozen=True)
class Block:
    """One parsed block of a text, with its kind and offsets.

    `marker` is the length of a list item's bullet or number. `rows` has a table's line spans, by row and cell.
    """

    kind: BlockKind
    span: Span
    marker: int = 0
    rows: list[list[list[Span]]] = field(default_factory=list)


_MARKER = re.compile(
    r"(?:[（(][0-9０-９]{1,3}[)）]|[⑴-⒇①-⑳]|[0-9０-９]{1,2}[.．)）](?![0-9０-９])"
    r"|[ア-ン](?=[ 　])|[a-zａ-ｚ][.．)）]|[・○◇◆●※])[ 　]*"
)
_GROUP = re.compile(r"(?:【[^【】]{1,60}】|＜[^＜＞]{1,60}＞|〔[^〔〕]{1,60}〕|〈[^〈〉]{1,60}〉)")
_FIGURE = re.compile(r"[［\[]図[：:][ 　]*([^［］\[\]]{1,200}?)[ 　]*[］\]]")
_HEADING = re.compile(r"(?:第?[0-9０-９]{1,2}|[ⅠⅡⅢⅣⅤⅥⅦⅧⅨⅩ])[ 　]+[^。]{1,40}")
_SENTENCE = 30  # a line that ends in a full stop and is longer than this is indented as a paragraph


def read(text: str) -> list[Block]:
    """Parse a cleaned text into blocks. Their spans cover every character except line ends and table separators."""
    blocks: list[Block] = []
    for line in _lines(text):
        block = _block(text, line)
        if block.kind is BlockKind.TABLE and blocks and blocks[-1].kind is BlockKind.TABLE:
            blocks[-1] = _append_row(blocks[-1], block)
        else:
            blocks.append(block)
    return blocks


def words(text: str, span: Span) -> str:
    """Return the part of `text` that `span` covers."""
    return text[span.start : span.end]


def figure_name(line: str) -> str:
    """Return the image name from a figure line 「［図：…］」, or "" for any other line."""
    found = _FIGURE.fullmatch(line)
    return found[1] if found else ""


def figure_names(text: str) -> list[str]:
    """Return the distinct image names in the text's figure lines, in order."""
    return list(dict.fromkeys(filter(None, map(figure_name, text.split("\n")))))


def marker_width(marker: str) -> int:
    """Return a list item's hanging indent: the width of its marker in full-width characters, from 1 to 4."""
    halves = sum(2 if unicodedata.east_asian_width(char) in "WFA" else 1 for char in marker)
    return min(4, max(1, (halves + 1) // 2))


def _lines(text: str) -> Iterator[Span]:
    start = 0
    for line in text.split("\n") if text else ():
        yield Span(start, start + len(line))
        start += len(line) + 1


def _block(text: str, span: Span) -> Block:
    line = words(text, span)
    if not line:
        return Block(BlockKind.GAP, span)
    if _FIGURE.fullmatch(line):
        return Block(BlockKind.FIGURE, span)
    if BAR in line:
        return Block(BlockKind.TABLE, span, rows=[_cells(line, span.start)])
    if _GROUP.fullmatch(line):
        return Block(BlockKind.GROUP, span)
    if (found := _MARKER.match(line)) and found.end() < len(line):
        return Block(BlockKind.ITEM, span, marker=found.end())
    if _HEADING.fullmatch(line):
        return Block(BlockKind.HEADING, span)
    return Block(BlockKind.PROSE if line.endswith("。") and len(line) > _SENTENCE else BlockKind.LINE, span)


def _cells(line: str, start: int) -> list[list[Span]]:
    cells = []
    for cell in line.split(BAR):
        cells.append([Span(start, start + len(cell))])
        start += len(cell) + 1
    return cells


def _append_row(table: Block, more: Block) -> Block:
    """Return `table` with the row of `more` appended.

    A row with an empty first cell instead adds a line to the cells above, unless those are the first row or differ in
    number.
    """
    (row,) = more.rows
    rows = [list(one) for one in table.rows]
    above = rows[-1]
    if row[0][0].start == row[0][0].end and len(row) == len(above) and len(rows) > 1:
        rows[-1] = [old + [span for span in new if span.start < span.end] for old, new in zip(above, row, strict=True)]
    else:
        rows.append(row)
    return Block(BlockKind.TABLE, Span(table.span.start, more.span.end), rows=rows)
