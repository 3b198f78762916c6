"""Converts styled HTML nodes to Word paragraphs and tables.

Word has no nested boxes, so margins and padding become indents.
"""

from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from nerima_core.printing.word import grid
from nerima_core.printing.word.blocks import Block, Cell, Paragraph, Picture, Run, Table, WordTableRow, height_of
from nerima_core.printing.word.cascade import MM, SIDES, Node, points
from nerima_core.printing.word.inline import font_of, paragraph_of

_BLOCKS = ("block", "flex", "grid", "table")
# Word clips an unbreakable row that is taller than the page, so only content well under a page is kept together.
_MAX_UNBROKEN_HEIGHT = 130 * MM
_TALLEST_PICTURE = 200 * MM


class Room(NamedTuple):
    """The horizontal space available for content: the `whole` width of a page or cell, less the two indents."""

    whole: float
    left: float = 0
    right: float = 0

    @property
    def width(self) -> float:
        return self.whole - self.left - self.right

    def indented(self, left: float, right: float = 0) -> Room:
        return Room(self.whole, self.left + left, self.right + right)


def blocks_of(body: Node, width: float) -> list[Block]:
    """Convert a styled body node to Word paragraphs and tables for a text area that is `width` points wide."""
    blocks = _content(body, Room(width))
    if blocks:
        blocks[0].starts_page = False
    return blocks


def _is_block(content: Node | str) -> bool:
    """Return whether the content is an image or a block element, or contains one. Word paragraphs cannot be nested."""
    if isinstance(content, str):
        return False
    return content.tag == "img" or content.get("display") in _BLOCKS or any(map(_is_block, content.children))


def _content(node: Node, room: Room) -> list[Block]:
    if node.get("display") == "grid" and (hanging := _hanging(node, room)):
        return hanging
    is_one_line = node.get("display") == "flex" and not any(
        _is_block(inner) for child in node.elements() for inner in child.children
    )
    blocks: list[Block] = []
    for is_block, run in groupby(node.children, key=lambda child: not is_one_line and _is_block(child)):
        children = list(run)
        if is_block:
            for child in (one for one in children if isinstance(one, Node)):
                if blocks and child.get("break-before") == "avoid":
                    blocks[-1].keeps_with_next = True
                blocks += _block(child, room)
        elif (paragraph := paragraph_of(node, children)).runs:
            if paragraph.level and sum(run.width for run in paragraph.runs) + paragraph.first_line > room.width:
                _remove_letter_spacing(paragraph)  # a title keeps its letter spacing only if it fits on one line
            blocks.append(replace(paragraph, left=room.left, right=room.right))
    return blocks


def _block(node: Node, outer: Room) -> list[Block]:
    room = _room_of(node, outer)
    if node.tag == "img":
        tallest = node.length("max-height") or _TALLEST_PICTURE
        picture = Picture(node.attributes.get("src", ""), node.attributes.get("alt", ""), room.width, tallest)
        return [Paragraph(left=room.left, align=node.get("text-align"), picture=picture)]
    blocks = _table(node, room) if node.tag == "table" else _content(node, room) or _blank(node)
    if not blocks:
        return []
    first, last = blocks[0], blocks[-1]
    first.before = max(first.before, node.length("margin-top"))
    last.after = max(last.after, node.length("margin-bottom"))
    first.starts_page |= node.get("break-before") == "page"
    last.keeps_with_next |= node.get("break-after") == "avoid"
    if node.tag != "table":
        _frame(node, blocks)
    if node.get("break-inside") == "avoid" and height_of(blocks, room.whole) < _MAX_UNBROKEN_HEIGHT:
        _hold_together(blocks)
    return blocks


def _room_of(node: Node, outer: Room) -> Room:
    room = outer.indented(node.length("margin-left"), node.length("margin-right"))
    room = room.indented(node.length("padding-left"), node.length("padding-right"))
    width = node.length("width", room.width)
    if not width and (node.get("float") or node.get("display") == "table"):  # a box as wide as its text
        width = Run(node.text.strip(), font_of(node)).width + node.size
    spare = max(room.width - width, 0) if width else 0
    if node.get("margin-left") == "auto" or node.get("float") == "right":
        left = spare / 2 if node.get("margin-right") == "auto" else spare
        return room.indented(left, spare - left)
    return room.indented(0, spare)


def _blank(node: Node) -> list[Block]:
    """Return a spacer paragraph for an empty element with a `height` or `min-height`, otherwise [].

    Such an element is a blank line or a space for handwriting.
    """
    if height := node.length("height"):
        return [Paragraph(height=height)]
    if height := node.length("min-height"):
        return [Paragraph(font=font_of(node), after=max(height - node.size * 1.5, 0))]
    return []


def _frame(node: Node, blocks: list[Block]) -> None:
    paragraphs = [block for block in blocks if isinstance(block, Paragraph)]
    lines = {
        side: (node.border(side), "dashed" if "dashed" in node.get(f"border-{side}") else "single")
        for side in SIDES
        if node.border(side)
    }
    if len(lines) == len(SIDES):
        for paragraph in paragraphs:
            paragraph.borders = lines
        if node.get("float") or node.get("display") == "table":
            for paragraph in paragraphs:
                paragraph.align = "center"
            blocks[-1].after = max(blocks[-1].after, node.size / 2)
    elif paragraphs:
        for side, paragraph in (("top", paragraphs[0]), ("bottom", paragraphs[-1])):
            if side in lines:
                paragraph.borders = {**paragraph.borders, side: lines[side]}


def _hold_together(blocks: list[Block]) -> None:
    for block in blocks:
        block.keeps_with_next |= block is not blocks[-1]
        if isinstance(block, Paragraph):
            block.keeps_lines = True
        elif isinstance(block, Table):
            block.is_whole = True


def _hanging(node: Node, room: Room) -> list[Block]:
    """Convert a CSS grid of labels and texts to paragraphs with a hanging indent. Return [] for any other grid."""
    children = node.elements()
    hang = points(node.get("grid-template-columns").split(" ")[0], node.size, room.width)
    if not hang or len(children) % 2:
        return []
    blocks: list[Block] = []
    for label, text in zip(children[::2], children[1::2], strict=True):
        head = paragraph_of(label, label.children)
        body = _content(text, room.indented(hang))
        if body and isinstance(body[0], Paragraph):
            body[0].runs[:0] = [*head.runs, Run("\t", head.font)]
            body[0].first_line = room.left - body[0].left
        else:
            blocks.append(replace(head, left=room.left, keeps_with_next=bool(body)))
        blocks += body
    return blocks


def _table(node: Node, room: Room) -> list[Block]:
    captions = [block for caption in node.elements("caption") for block in _block(caption, room)]
    rows = grid.rows_of(node)
    if not rows:
        return captions
    edges, widths = grid.columns_of(node, rows, room.width)
    cells = [slot.cell for row in rows for slot in row.slots]
    beside = min(cell.length(f"padding-{side}") for cell in cells for side in ("left", "right"))
    table = Table(
        left=room.left,
        widths=widths,
        is_ruled=any(cell.border("bottom") for cell in cells),
        frame=node.border("top"),
        padding=(cells[-1].length("padding-top"), beside),
    )
    for row in rows:
        made = WordTableRow([], row.is_header)
        for slot in row.slots:
            start, end = edges.index(slot.start), edges.index(slot.end)
            width = sum(widths[start:end]) - 2 * beside
            blocks = [] if slot.merge == "continue" else _cell(slot.cell, width, beside)
            made.cells.append(Cell(blocks, end - start, slot.merge, slot.cell.get("vertical-align") == "middle"))
            made.height = max(made.height, height_of(blocks, width))
        made.is_whole = row.node.get("break-inside") == "avoid" and made.height < _MAX_UNBROKEN_HEIGHT
        table.rows.append(made)
    for caption in captions:
        caption.keeps_with_next = True
    return [*captions, table]


def _cell(node: Node, width: float, padding: float) -> list[Block]:
    room = Room(width, node.length("padding-left") - padding, node.length("padding-right") - padding)
    blocks = _content(node, room) or [Paragraph(font=font_of(node))]
    for block in blocks:
        block.keeps_with_next = False  # within a cell it would tie the whole row to the next
        if not isinstance(block, Paragraph) or node.tag != "th":
            continue
        if block.font.spacing:  # Word's distributed alignment (均等割り付け) spreads a label even after it is edited.
            block.align = "distribute"
            _remove_letter_spacing(block)
        elif block.align == "start":  # a label that just fills its column would wrap
            block.right = 0
    return blocks


def _remove_letter_spacing(paragraph: Paragraph) -> None:
    paragraph.font = replace(paragraph.font, spacing=0)
    paragraph.runs = [Run(run.text, replace(run.font, spacing=0)) for run in paragraph.runs]
