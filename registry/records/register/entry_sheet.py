"""Builds a record's (記録票) own page: the sheet, and below it the values that the sheet does not print."""

from collections.abc import Collection, Iterator, Sequence

from nerima_core.common.row_fields import RowsField
from nerima_core.history.record_history import VersionSummary
from registry.filing.sheets.entry_sheet import EntrySheet
from registry.filing.sheets.lines import SheetLine
from registry.records.interview import stored_answers
from registry.records.interview.cells import all_questions, question_of
from registry.records.models import RecordVersion
from registry.records.proposals.presenting import row_tables
from registry.records.register.superseded import version_before
from registry.records.review.comparing import text_of
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.kinds.base import is_empty

_TERM = ("linked_until", "continuing_clause")  # earlier layouts of a linkage do not print these in its cell


def entry_sheet(
    record: RecordVersion, chapters: Sequence[VersionSummary], *, marks_change: bool, confirm_url: str
) -> EntrySheet:
    """Build the on-screen view of a record's printed form (記録票), with the answers that it omits listed below.

    An end (終了) gets no such list. `confirm_url` is where the reader can settle whether the record has a category of
    data, if that is still unconfirmed (未確認).
    """
    entry = EntrySheet(record, chapters, tables=row_tables(record))
    entry.read(kind_of(record).sheet_code, version_before(record) if marks_change else None)
    if not record.is_end:
        printed = {line.key: line.text for line in entry.lines}
        answers = [*_fields(record, printed, confirm_url), *_choices(record, printed)]
        entry.answers = sorted(answers, key=lambda line: line.is_long)
    return entry


def _fields(record: RecordVersion, printed: dict[str, str], confirm_url: str) -> Iterator[SheetLine]:
    kind = kind_of(record)
    for field in kind.fields:
        name = field.name
        if not question_of(record, name) or isinstance(record._meta.get_field(name), RowsField):
            continue
        if is_empty(getattr(record, name)):
            if name in CATEGORIES:
                yield SheetLine(name, kind.label_of(name), UNCONFIRMED, url=confirm_url)
            continue
        text = text_of(record, name)
        if field.cell not in printed or (name in _TERM and text not in printed[field.cell]):
            yield SheetLine(name, kind.label_of(name), text)


def _choices(record: RecordVersion, printed: Collection[str]) -> Iterator[SheetLine]:
    """Yield lines for the record's multiple-choice answers that appear nowhere else on its page.

    Questions marked `per_filing` are skipped. An answer that generates a sentence is already shown in that sentence's
    field. An "unconfirmed" (未確認) answer generates none.
    """
    for question in all_questions(record):
        is_known = stored_answers.UNKNOWN.isdisjoint(question.answer(record))
        is_written = is_known and (question.cell in printed or question.target(record))
        if question.choices and not (is_written or question.per_filing) and (words := question.words(record)):
            yield SheetLine(question.key, question.label, words)
