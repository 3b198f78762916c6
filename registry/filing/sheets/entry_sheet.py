"""The sheet that shows one version of an entry on the entry's page."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from nerima_core.history.record_history import VersionSummary
from nerima_core.history.versions import VersionModel
from nerima_core.web.sheet_cells import SheetCells, former_texts, read_sheet
from registry.filing.sheets.lines import SheetLine

BEFORE = "変更前"


class RowTable(NamedTuple):
    """A labeled table of numbered rows on an entry's page, such as the flow of the work (事務処理の流れ)."""

    label: str
    columns: list[str]
    rows: list[list[str]]


@dataclass
class EntrySheet:
    """One version of an entry as its page displays it.

    `sheet` is None for a version that is older than the official form, or has no layout. `answers` are the lines that
    the form does not print.
    """

    version: VersionModel
    chapters: Sequence[VersionSummary]
    sheet: SheetCells | None = None
    lines: list[SheetLine] = field(default_factory=list)
    answers: list[SheetLine] = field(default_factory=list)
    tables: list[RowTable] = field(default_factory=list)

    @property
    def chapter(self) -> VersionSummary | None:
        return next((chapter for chapter in self.chapters if chapter.version == self.version), None)

    @property
    def is_first(self) -> bool:
        return bool(self.chapters) and self.chapters[-1].version == self.version

    def read(self, code: str, baseline: VersionModel | None) -> None:
        """Load the version's cells in the layout `code`, marking what differs from `baseline`. Raises NoLayout."""
        self.sheet = read_sheet(code, self.version, baseline)
        self.lines = [SheetLine(cell.key, cell.label, cell.text, cell) for cell in self.sheet.cells]
        if baseline:
            note_earlier(self.lines, BEFORE, former_texts(code, self.version, baseline))


def note_earlier(lines: Sequence[SheetLine], label: str, texts: Mapping[str, str]) -> None:
    """Attach to the changed lines of a displayed official form their previous text from `texts`, under `label`.

    The text goes in the line's `earlier` list. Highlighting changes alone would not show text that was deleted. Under
    the label `BEFORE`, the line for the date of the change is skipped.
    """
    for line in lines:
        is_own_day = line.key == "changed_on" and label == BEFORE  # every change has its own date
        if line.key in texts and not is_own_day:
            line.earlier.append((label, texts[line.key]))
