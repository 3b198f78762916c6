"""Combines the parsed blocks of a text with its change marks, ready for a template or for Word."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from django.utils.safestring import SafeString

from nerima_core.printing import text_diff
from nerima_core.printing.prose.parser import Block, BlockKind, Span, figure_name, marker_width, read, words
from nerima_core.printing.text_diff import Run


@dataclass(frozen=True)
class TypesetBlock:
    """A block of text with its changes marked, ready for rendering.

    `hang` is a list item's hanging indent. `rows` has a table's runs by row, cell and line. `figure` is an image's
    name, and `src` its URL, which the caller fills in.
    """

    kind: str
    runs: list[Run] = field(default_factory=list)
    hang: int = 0
    rows: list[list[list[list[Run]]]] = field(default_factory=list)
    figure: str = ""
    src: str = ""

    @property
    def html(self) -> SafeString:
        """The block's text as HTML, with changes marked."""
        return text_diff.html(self.runs)

    @property
    def cells(self) -> list[list[list[SafeString]]]:
        """The table's lines as HTML, by row and cell. Short rows are padded with empty cells."""
        columns = max(map(len, self.rows), default=0)
        return [
            [[text_diff.html(line) for line in cell] for cell in [*row, *([[]] * (columns - len(row)))]]
            for row in self.rows
        ]


def typeset_blocks(text: str, baseline: str | None = None) -> list[TypesetBlock]:
    """Parse the cleaned `text` into blocks for rendering, marking what differs from `baseline` if one is given."""
    runs = text_diff.runs(text, baseline)
    return [_piece(text, block, runs) for block in read(text)]


def is_changed(piece: TypesetBlock) -> bool:
    """Return whether any text in the block is marked as changed."""
    runs = [*piece.runs, *(run for row in piece.rows for cell in row for line in cell for run in line)]
    return any(run.changed for run in runs)


def _cut(runs: Sequence[Run], span: Span) -> list[Run]:
    """Return the parts of the diff segments that lie within `span`."""
    found = []
    start = 0
    for run in runs:
        if text := run.text[max(0, span.start - start) : max(0, span.end - start)]:
            found.append(Run(text, run.changed))
        start += len(run.text)
    return found


def _piece(text: str, block: Block, runs: Sequence[Run]) -> TypesetBlock:
    if block.kind is BlockKind.TABLE:
        return TypesetBlock("table", rows=[[[_cut(runs, line) for line in cell] for cell in row] for row in block.rows])
    hang = marker_width(words(text, block.span)[: block.marker]) if block.kind is BlockKind.ITEM else 0
    figure = figure_name(words(text, block.span)) if block.kind is BlockKind.FIGURE else ""
    return TypesetBlock(block.kind.value, _cut(runs, block.span), hang, figure=figure)
