"""Data classes for a table file's raw layout: sheets, rows and cells, with what is merged, hidden or struck through.

Header rows are not identified at this level.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from itertools import islice
from types import MappingProxyType
from typing import Any, NamedTuple

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.decoding import TEXT_ENCODINGS

NOTHING: Mapping[int, Any] = MappingProxyType({})


class Merge(NamedTuple):
    """A merged range, both ends included; rows count from 1 and columns from 0."""

    top: int
    left: int
    bottom: int
    right: int


class Covered(NamedTuple):
    """A cell that is hidden by a merged range, with the range and the text of its first cell."""

    merge: Merge
    text: str


class NonCellKind(StrEnum):
    """The kinds of `NonCellContent`, such as a comment or a text box. Each value is the label that users see."""

    PARAGRAPH = "表の外の文"
    TEXT_BOX = "テキストボックス"
    NOTE = "コメント"
    FOOTNOTE = "脚注"
    ENDNOTE = "文末脚注"
    HEADER = "ヘッダー"
    FOOTER = "フッター"
    PICTURE = "図"  # also a shape without text, such as a circle drawn round an answer
    SYMBOL = "記号用フォントの文字"  # a character with no known meaning; 〓 replaces it in the text
    HIDDEN = "隠し文字"  # also a value that its number format hides
    DELETED = "変更履歴で削除された文字"
    RUBY = "ふりがな"
    # The reader could not render the following kinds, so the cell contains their raw text or value.
    RAISED = "上付き・下付きの文字"
    FIELD = "Wordのフィールド"
    FORMAT = "表示形式"
    FORMULA = "計算されていない数式"

    @property
    def is_unread(self) -> bool:
        """Whether this is content that the file reader cannot render, such as a number format or an uncalculated
        formula.

        The cell's text may then differ from what the original file displays.
        """
        return self in (NonCellKind.RAISED, NonCellKind.FIELD, NonCellKind.FORMAT, NonCellKind.FORMULA)

    @property
    def is_shown(self) -> bool:
        """Whether content of this kind counts as visible in the file. Hidden text, deleted text and ruby do not."""
        return self not in (NonCellKind.HIDDEN, NonCellKind.DELETED, NonCellKind.RUBY)


class NonCellContent(NamedTuple):
    """Content of a file that is not part of any cell's text, such as a comment, a text box or a footer.

    `row` and `column` locate the cell that the content lies on or was taken out of. Outside the grid `column` is None,
    and `row` is the preceding row, or 0 before the table.
    """

    kind: NonCellKind
    text: str
    row: int = 0
    column: int | None = None


@dataclass(slots=True)
class SheetRow:
    """A non-empty row of a sheet.

    unstruck  column position → the cell's text without its struck-through parts
    covered   column position → the merged range that hides the cell
    """

    number: int
    cells: list[str]
    is_hidden: bool = False
    unstruck: Mapping[int, str] = field(default_factory=lambda: NOTHING)
    covered: Mapping[int, Covered] = field(default_factory=lambda: NOTHING)

    def at(self, position: int) -> str:
        """Return the text of the cell in column `position`, ignoring merges; "" beyond the end of the row."""
        return self.cells[position] if position < len(self.cells) else ""

    def shown(self, position: int) -> str:
        """Return the text that is visible in column `position`. Every cell of a merged range gives the range's text."""
        return self.covered[position].text if position in self.covered else self.at(position)

    def continues(self, position: int) -> bool:
        """Return whether the cell in column `position` is merged with the cell above it."""
        return position in self.covered and self.covered[position].merge.top < self.number

    @property
    def width(self) -> int:
        """The number of columns in the row, including cells that are covered by merged ranges."""
        return max(len(self.cells), max(self.covered, default=-1) + 1)


@dataclass
class Sheet:
    """A worksheet, a table of a Word file, or a CSV file (whose sheet has no name).

    Hidden sheets, rows and columns keep their text; the caller must skip them. A checkbox appears as □ in its cell, or
    as ■ or ☑ if ticked. `rows` omits a row that contains only the lower part of a merged range.
    """

    name: str
    rows: list[SheetRow]
    is_hidden: bool = False
    hidden_columns: frozenset[int] = frozenset()
    asides: list[NonCellContent] = field(default_factory=list)


@dataclass
class Book:
    """The sheets that were read from one file.

    The file readers set `encoding` to a key of `common.tables.decoding.LABELS`; `warnings` are Japanese sentences.
    """

    name: str
    encoding: str
    sheets: list[Sheet]
    warnings: list[str] = field(default_factory=list)

    @property
    def is_text(self) -> bool:
        """Whether the file is delimited text (CSV), in which a stray delimiter may have shifted a row's cells."""
        return self.encoding in TEXT_ENCODINGS


class SheetBuilder:
    """A collector of one file's sheets, which raises TableError as soon as the file exceeds a size limit."""

    def __init__(self, budget: Budget | None = None) -> None:
        self.sheets: list[Sheet] = []
        self.budget = budget or Budget()

    def add(
        self,
        name: str,
        rows: Iterable[SheetRow],
        merges: Iterable[Merge] = (),
        *,
        hidden: bool = False,
        hidden_columns: Iterable[int] = (),
        asides: Iterable[NonCellContent] = (),
        complete: Callable[[list[SheetRow]], list[SheetRow]] | None = None,
    ) -> None:
        """Append a sheet that is built from `rows`.

        `rows` is consumed before the other iterables, so a reader may fill those during the same pass over the file.
        `complete` adds content to the rows that the file stores separately from its cells, such as checkboxes.
        """
        limits.check_sheets(len(self.sheets) + 1)
        kept = [row for row in rows if self._counts(row)]
        if complete is not None and (more := complete(kept)) is not kept:
            self.budget.spend("rows", len(more) - len(kept))
            kept = [row for row in more if any(row.cells)]
        self._cover(kept, merges)
        self.sheets.append(Sheet(name[: limits.MAX_NAME], kept, hidden, frozenset(hidden_columns)))
        for aside in asides:
            if text := aside.text.strip():
                self.budget.spend("cells")
                self.budget.spend("characters", len(text))
                self.sheets[-1].asides.append(aside._replace(text=text))

    def _counts(self, row: SheetRow) -> bool:
        if not any(row.cells):
            return False
        if any(islice(row.cells, limits.MAX_COLUMNS, None)):
            limits.check_columns(max(at for at, cell in enumerate(row.cells) if cell) + 1)
        del row.cells[limits.MAX_COLUMNS :]
        lengths = list(map(len, row.cells))
        limits.check_text(max(lengths))
        self.budget.spend("rows")
        self.budget.spend("cells", len(lengths))
        self.budget.spend("characters", sum(lengths))
        return True

    def _cover(self, rows: list[SheetRow], merges: Iterable[Merge]) -> None:
        numbers = [row.number for row in rows]
        covered: dict[int, dict[int, Covered]] = {}
        for merge in merges:
            first, end = bisect_left(numbers, merge.top), bisect_right(numbers, merge.bottom)
            columns = range(merge.left, min(merge.right + 1, limits.MAX_COLUMNS))
            if first >= end or numbers[first] != merge.top or not columns:
                continue
            cell = Covered(merge, rows[first].at(merge.left))
            self.budget.spend("merged", (end - first) * len(columns))
            self.budget.spend("characters", (end - first - 1) * len(cell.text))
            for row in rows[first:end]:
                hidden = columns[1:] if row.number == merge.top else columns
                row.covered = own = covered.setdefault(row.number, {})
                own.update(dict.fromkeys(hidden, cell))
                for at in range(hidden.start, min(hidden.stop, len(row.cells))):
                    row.cells[at] = ""  # LibreOffice keeps unseen text under a merged range
