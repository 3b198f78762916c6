"""The open checks that a paper's editor shows beside its fields.

They cost more queries than a page may ask, so aids.js fetches them after the page and after each autosave. Without
scripts, a button shows them.
"""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from nerima_core.common.validators import MAX_TEXT
from nerima_core.printing.prose.cleaning import clean
from registry.records.models import Paper, RecordVersion
from registry.records.review.checks.loading import read_file, with_typed_paper
from registry.records.review.checks.places import Note, notes
from registry.records.review.checks.running import Checks, check_reading
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, kind_of
from registry.records.states import Status

# Empty fields and remarks have places of their own in the editor.
_SHOWN_ANYWAY = {"F1", "F5"}


@dataclass(frozen=True)
class Aids:
    """By the name of a field, its notes. Until `is_whole`, they are still to be fetched."""

    form: Any
    notes: Mapping[str, list[Note]] = field(default_factory=dict)
    is_whole: bool = False

    @property
    def links(self) -> list[tuple[str, str, int]]:
        """Of each field that has notes, in the order of the form: its id, its label, and how many."""
        noted = [field for field in self.form if field.name in self.notes]
        return [(field.focus_id, field.label, len(self.notes[field.name])) for field in noted]


def takes_clauses(record: RecordVersion) -> bool:
    """Whether a contract stands behind it."""
    return kind_of(record) in (OUTSOURCING, LINKAGE)


def paper_aids(form: Any, paper: Paper) -> Aids:
    """Of the paper as it is typed. One that is added after the acceptance is not checked any more."""
    if paper.proposal.status != Status.DRAFT:
        return Aids(form, is_whole=True)
    texts = {row.key: clean(str(row.text.value() or "")[:MAX_TEXT]) for row in form.rows()}
    reading = with_typed_paper(read_file(paper.proposal), paper, form.wording, texts)
    return Aids(form, _notes_on(paper, check_reading(reading)), is_whole=True)


def _notes_on(row: Paper, checks: Checks) -> dict[str, list[Note]]:
    found = defaultdict(list)
    for result in [*checks.stops, *checks.open]:
        for note in notes(result, checks.reading):
            if note.row == row and result.rule.code not in _SHOWN_ANYWAY:
                found[note.field].append(note)
    return dict(found)
