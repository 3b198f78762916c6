"""Builds a record's (記録票) own page: the sheet, and below it the values that the sheet does not print."""

from collections.abc import Iterator, Sequence

from nerima_core.common.row_fields import RowsField
from nerima_core.history.record_history import VersionSummary
from registry.activities.custom_fields.values import fields_of
from registry.filing.sheets.entry_sheet import EntrySheet
from registry.filing.sheets.lines import SheetLine
from registry.records.interview.answer_columns import lasting_questions
from registry.records.interview.cells import question_of
from registry.records.interview.late_answers import is_printed
from registry.records.interview.steps import applies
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

    An end (終了) gets no such list. `confirm_url` is where the reader can give an answer that is still
    unconfirmed (未確認).
    """
    entry = EntrySheet(record, chapters, tables=row_tables(record))
    entry.read(kind_of(record).sheet_code, version_before(record) if marks_change else None)
    if not record.is_end:
        printed = {line.key: line.text for line in entry.lines}
        answers = [*_fields(record, printed, confirm_url), *_choices(record, confirm_url), *_custom_fields(record)]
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


def _choices(record: RecordVersion, confirm_url: str) -> Iterator[SheetLine]:
    """Yield lines for the record's multiple-choice answers that appear nowhere else on its page.

    Questions marked `per_filing` are skipped, and so is an answer whose sentence or cell shows it. Of the unanswered
    ones, only those on the cloud are listed.
    """
    for question in lasting_questions(kind_of(record)):
        text = getattr(record, question.target(record), "")
        is_written = any(sentence in text for sentence in question.written_on(record))
        if is_written or is_printed(question, record):
            continue
        if words := question.words(record):
            yield SheetLine(question.key, question.label, words, url=confirm_url if question.optional else "")
        elif question.optional and applies(question, record, [record]):
            yield SheetLine(question.key, question.label, UNCONFIRMED, url=confirm_url)


def _custom_fields(record: RecordVersion) -> Iterator[SheetLine]:
    if not record.custom_values:  # this saves a query on most pages
        return
    for field in fields_of(record):
        if text := field.text_in(record.custom_values):
            yield SheetLine(field.name, field.label, text)
