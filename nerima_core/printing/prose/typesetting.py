"""文章の組版: the blocks of a text with their changes marked, ready for a template or for Word."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from django.utils.safestring import SafeString

from nerima_core.printing import text_diff
from nerima_core.printing.prose.parser import Block, BlockKind, Span, figure_name, read, width, words
from nerima_core.printing.text_diff import Run


@dataclass(frozen=True)
class TypesetBlock:
    """段落: kind, how far it hangs (items), its runs; of a table rows of cells of lines of runs; of a figure its name,
    and where its picture is found, once somebody who knows has said so."""

    kind: str
    runs: list[Run] = field(default_factory=list)
    hang: int = 0
    rows: list[list[list[list[Run]]]] = field(default_factory=list)
    figure: str = ""
    src: str = ""

    @property
    def html(self) -> SafeString:
        """The runs as markup."""
        return text_diff.html(self.runs)

    @property
    def cells(self) -> list[list[list[SafeString]]]:
        """The rows of a table as markup; every row has as many cells as the longest."""
        columns = max(map(len, self.rows), default=0)
        return [
            [[text_diff.html(line) for line in cell] for cell in [*row, *([[]] * (columns - len(row)))]]
            for row in self.rows
        ]


def pieces(text: str, baseline: str | None = None) -> list[TypesetBlock]:
    """The cleaned `text` as pieces; with `baseline` what differs from it is marked."""
    runs = text_diff.runs(text, baseline)
    return [_piece(text, block, runs) for block in read(text)]


def is_changed(piece: TypesetBlock) -> bool:
    """Whether anything in it is marked."""
    runs = [*piece.runs, *(run for row in piece.rows for cell in row for line in cell for run in line)]
    return any(run.changed for run in runs)


def _cut(runs: Sequence[Run], span: Span) -> list[Run]:
    """The runs between the two ends."""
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
    hang = width(words(text, block.span)[: block.marker]) if block.kind is BlockKind.ITEM else 0
    figure = figure_name(words(text, block.span)) if block.kind is BlockKind.FIGURE else ""
    return TypesetBlock(block.kind.value, _cut(runs, block.span), hang, figure=figure)
