"""Dataclasses for the content of a Word file: paragraphs, runs and tables. Lengths are in points."""

import unicodedata
from dataclasses import dataclass, field

from nerima_core.printing.word.cascade import BODY_SIZE

LINE_HEIGHT = 1.45


@dataclass(frozen=True)
class Font:
    size: float = BODY_SIZE
    is_bold: bool = False
    is_underlined: bool = False
    is_gothic: bool = False
    is_boxed: bool = False
    spacing: float = 0


@dataclass
class Run:
    """A piece of text in one font within a Word paragraph. A line feed in `text` is a line break."""

    text: str
    font: Font

    @property
    def width(self) -> float:
        """The width of the run's text in points, assuming a fixed-pitch font such as Word's MS Mincho."""
        halves = sum(1 if unicodedata.east_asian_width(one) in ("Na", "H") else 2 for one in self.text)
        return halves * self.font.size / 2 + len(self.text) * self.font.spacing


@dataclass(frozen=True)
class Picture:
    source: str
    description: str
    max_width: float
    max_height: float


@dataclass
class Block:
    """The base class of Word paragraphs and tables.

    `left` is the indent; `before` and `after` are the vertical spacing.
    """

    left: float = 0
    before: float = 0
    after: float = 0
    starts_page: bool = False
    keeps_with_next: bool = False


@dataclass
class Paragraph(Block):
    """A Word paragraph.

    `level` is the heading level, or 0 for body text. `height` is the height of an empty spacer paragraph. `borders`
    maps a side to (width, line style).
    """

    runs: list[Run] = field(default_factory=list)
    font: Font = Font()
    level: int = 0
    align: str = ""
    right: float = 0
    first_line: float = 0
    line_height: float = LINE_HEIGHT
    height: float = 0
    tab: float = 0
    keeps_lines: bool = False
    borders: dict[str, tuple[float, str]] = field(default_factory=dict)
    picture: Picture | None = None


@dataclass
class Cell:
    """A Word table cell. `merge` is "restart" in the first row of a cell that spans rows, and "continue"
    in the others.
    """

    blocks: list[Block]
    span: int = 1
    merge: str | None = None
    is_centred: bool = False


@dataclass
class WordTableRow:
    cells: list[Cell]
    is_header: bool = False
    is_whole: bool = False
    height: float = 0


@dataclass
class Table(Block):
    """A Word table. `frame` is the outer border's width, and `padding` is each cell's (vertical,
    horizontal) padding.
    """

    widths: list[float] = field(default_factory=list)
    rows: list[WordTableRow] = field(default_factory=list)
    is_ruled: bool = False
    frame: float = 0
    padding: tuple[float, float] = (0, 0)
    is_whole: bool = False


def height_of(blocks: list[Block], width: float) -> float:
    """Estimate the height of the blocks in points, accurately enough to tell what surely fits on a page."""
    height = 0.0
    for block in blocks:
        if isinstance(block, Table):
            height += sum(row.height for row in block.rows)
        elif isinstance(block, Paragraph):
            room = max(width - block.left - block.right, block.font.size)
            lines = 1 + sum(run.text.count("\n") + run.width / room for run in block.runs)
            height += block.picture.max_height if block.picture else lines * block.font.size * block.line_height
    return height
