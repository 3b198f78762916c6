"""What the editors show beside their fields: the open checks, and the wording of similar records.

All of it costs more queries than a page may ask, so aids.js fetches it after the page and after each autosave. A sheet
that stands without papers and answers has the checks of its texts at once, and without scripts a button shows the rest.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet

from common.validators import MAX_TEXT
from organization.models import User
from printing.prose.cleaning import clean
from records.models import CheckAnswer, Paper, RecordVersion
from records.papers import clauses
from records.review.checks.loading import read_file, with_typed_paper
from records.review.checks.places import CLAUSES_FIELD, Note, notes
from records.review.checks.reading import Reading
from records.review.checks.running import Checks, check_reading, check_texts
from records.review.examples import Example, examples
from records.sheets.kinds import LINKAGE, OUTSOURCING, kind_of
from records.sheets.kinds.base import is_empty
from records.states import Status

# Empty fields and remarks have places of their own in the editor.
_SHOWN_ANYWAY = {"F1", "F5"}


@dataclass(frozen=True)
class Aids:
    """By the name of a field, its notes and its examples. Until `is_whole`, the rest is still to be fetched."""

    form: Any
    notes: Mapping[str, list[Note]] = field(default_factory=dict)
    examples: Mapping[str, list[Example]] = field(default_factory=dict)
    is_whole: bool = False

    @property
    def links(self) -> list[tuple[str, str, int]]:
        """Of each field that has notes, in the order of the form: its id, its label, and how many."""
        found = [(one.focus_id, one.label, len(self.notes[one.name])) for one in self.form if one.name in self.notes]
        return found + [("id_clauses", note.label, 1) for note in self.notes.get(CLAUSES_FIELD, [])]


def with_aid_facts(records: QuerySet) -> QuerySet:
    """With what `first_aids` and the editor's line on the 特記事項 read."""
    papers = Paper.objects.in_use().filter(proposal=OuterRef("proposal"))
    answers = CheckAnswer.objects.filter(proposal=OuterRef("proposal"))
    return records.annotate(has_more=Exists(papers) | Exists(answers), clauses_id=clauses.attached("proposal"))


def takes_clauses(record: RecordVersion) -> bool:
    """Whether a contract stands behind it."""
    return kind_of(record) in (OUTSOURCING, LINKAGE)


def first_aids(form: Any, record: Any, siblings: Sequence[RecordVersion]) -> Aids:
    """What can be said of a record of `with_aid_facts` without a query."""
    if record.has_more:
        return Aids(form)
    reading = Reading(record.proposal, _with(_typed(form, record), siblings), [], record.clauses_id)
    return Aids(form, _notes_on(record, check_texts(reading)))


def record_aids(user: User, form: Any, record: RecordVersion) -> Aids:
    """Of the sheet as it is typed."""
    draft, reading = _typed(form, record), read_file(record.proposal)
    kind_of(draft).derive(draft)
    checks = check_reading(replace(reading, records=_with(draft, reading.records)))
    return Aids(form, _notes_on(record, checks), examples(user, draft, form.with_examples), is_whole=True)


def paper_aids(form: Any, paper: Paper) -> Aids:
    """Of the paper as it is typed. One that is added after the acceptance is not checked any more."""
    if paper.proposal.status != Status.DRAFT:
        return Aids(form, is_whole=True)
    texts = {row.key: clean(str(row.text.value() or "")[:MAX_TEXT]) for row in form.rows()}
    reading = with_typed_paper(read_file(paper.proposal), paper, form.wording, texts)
    return Aids(form, _notes_on(paper, check_reading(reading)), is_whole=True)


def _typed(form: Any, record: RecordVersion) -> RecordVersion:
    """A copy with what the form holds; a field that it refuses counts as it was saved."""
    draft = copy(record)
    if form.is_bound:
        form.is_valid()
        for name in form.cleaned_data.keys() & form._meta.fields:
            setattr(draft, name, form.cleaned_data[name])
        form.complete(draft)
    return draft


def _with(draft: RecordVersion, records: Sequence[RecordVersion]) -> list[RecordVersion]:
    return [draft if one == draft else one for one in records]


def _notes_on(row: RecordVersion | Paper, checks: Checks) -> dict[str, list[Note]]:
    found = defaultdict(list)
    for result in [*checks.stops, *checks.open]:
        for note in notes(result, checks.reading):
            if note.row == row and result.rule.code not in _SHOWN_ANYWAY and _is_due(note):
                found[note.field].append(note)
    return dict(found)


def _is_due(note: Note) -> bool:
    """A sheet's empty field is warned about only once the draft has been handed on, and has come back."""
    row = note.row
    return isinstance(row, Paper) or bool(row.proposal.return_reason) or not is_empty(getattr(row, note.field, None))
