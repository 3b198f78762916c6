"""Lists a record's answers that no sheet of its proposal prints (記録票に記載されない回答)."""

from collections.abc import Collection, Iterator, Sequence
from datetime import date
from typing import cast

from nerima_core.common.wareki import format_date
from registry.activities.custom_fields.values import fields_of
from registry.filing.sheets.lines import SheetLine
from registry.records.filings.links import question_url
from registry.records.filings.question_groups import CHANGE_DAY, CHOICE_PREFIX, day_field
from registry.records.interview.cells import all_questions, cell_of, printing_cells, question_of
from registry.records.interview.question_definitions import CUSTOM, Question
from registry.records.interview.steps import applies, shares_answer
from registry.records.interview.unconfirmed import is_left_open
from registry.records.models import RecordVersion
from registry.records.review.comparing import text_of
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.kinds.base import is_empty
from registry.records.sheets.values import written

Earlier = Sequence[tuple[str, RecordVersion]]


def unprinted_lines(
    record: RecordVersion, records: Sequence[RecordVersion], printed: Collection[str], earlier: Earlier = ()
) -> list[SheetLine]:
    """Return display lines for the record's fields and questionnaire answers that its printed form does not show.

    `records` are all records of the proposal, `printed` the keys of this form's rows, and `earlier` the record's
    labelled previous states.
    """
    if record.is_end:
        url = question_url(record)
        return [
            SheetLine("ends_on", "終了する日", format_date(cast(date, record.ends_on)), url=url),
            SheetLine("reason", "終了の理由", record.end_reason, url=url),
        ]
    lines = [
        *_unprinted_field_lines(record, records, printed, earlier),
        *_unprinted_choice_lines(record, records, printed, earlier),
        *_custom_lines(record, earlier),
    ]
    # Only a linkage has a cell for the day of a change. The other sheets begin their period on that day.
    if record.is_change and record.valid_from is None and "changed_on" not in printed:
        day = written(getattr(record, day_field(record)))
        lines.insert(0, SheetLine(CHANGE_DAY, "変更する日", day, url=question_url(record, day="1")))
    return lines


def _unprinted_field_lines(
    record: RecordVersion, records: Sequence[RecordVersion], printed: Collection[str], earlier: Earlier
) -> Iterator[SheetLine]:
    kind = kind_of(record)
    for field in kind.fields:
        question = question_of(record, field.name)
        if question is None or field.cell in printed:
            continue
        text = _field_text(record, field.name)
        if text or applies(question, record, records):
            line = SheetLine(field.name, kind.label_of(field.name), text, url=question_url(record, field=field.name))
            if not text and not is_empty(getattr(record, field.name)):
                line.label += "の補足"  # the choices wrote all the text, so only the clerk's addition is blank
            former = [(label, _field_text(version, field.name)) for label, version in earlier]
            line.earlier = [(label, words) for label, words in former if words != text]
            if field.name == "sensitive_data" and record.sensitive_data == "yes":
                line.note = "業務登録と個人情報ファイル簿の記載を確認してください。"
            yield line


def _unprinted_choice_lines(
    record: RecordVersion, records: Sequence[RecordVersion], printed: Collection[str], earlier: Earlier
) -> Iterator[SheetLine]:
    for question in all_questions(record):
        if not question.choices or not applies(question, record, records):
            continue
        if question.cell in printed and question.key not in record.printed_answers:
            continue
        sharing = _sheets_sharing_answer(record, records, question)
        if any(_prints_sentence(other, question) for other in sharing):
            continue
        if question.per_filing and record.valid_from:
            continue  # the answer applied only to the filing that created this version
        url = question_url(record, question=question.key)
        line = SheetLine(CHOICE_PREFIX + question.key, question.label, question.words(record), url=url)
        line.is_minor = not record.valid_from and is_left_open(question, record)
        if not record.valid_from and any(_has_sentence(other, question) for other in sharing):
            line.note = "この回答から作成した文は、書き換えられています。回答が記録票の記載と合うか確認してください。"
        former = [(label, question.words(version)) for label, version in earlier if not question.per_filing]
        line.earlier = [(label, words) for label, words in former if words and words != line.text]
        yield line


def _custom_lines(record: RecordVersion, earlier: Earlier) -> Iterator[SheetLine]:
    for field in fields_of(record):
        text = field.text_in(record.custom_values)
        line = SheetLine(field.name, field.label, text, url=question_url(record, question=CUSTOM))
        former = [(label, field.text_in(version.custom_values)) for label, version in earlier]
        line.earlier = [(label, words) for label, words in former if words != text]
        yield line


def _sheets_sharing_answer(
    record: RecordVersion, records: Sequence[RecordVersion], question: Question
) -> list[RecordVersion]:
    """Return the record, and those `records` of other kinds that share its answer to the questionnaire's question."""
    others = [other for other in records if type(other) is not type(record)]
    return [record, *(other for other in others if shares_answer(record, other, question))]


def _has_sentence(record: RecordVersion, question: Question) -> bool:
    """Return whether the record's answer to `question` generates a sentence in a field of the printed form."""
    return bool(cell_of(record, question.target(record)) and question.written_on(record))


def _prints_sentence(record: RecordVersion, question: Question) -> bool:
    """Return whether the printed record contains, unchanged, a sentence generated by the answer to `question`.

    A reworded sentence does not link to its question, so that question is listed among the unprinted answers.
    """
    if not printing_cells(question, record):
        return False
    lines = getattr(record, question.target(record), "").splitlines()
    return any(sentence in lines for sentence in question.written_on(record))


def _field_text(record: RecordVersion, name: str) -> str:
    """Return the field's display text without the sentences generated from questionnaire answers, listed separately.

    An empty field of `CATEGORIES` (sensitive or My Number data) gives `UNCONFIRMED`.
    """
    if is_empty(getattr(record, name)):
        return UNCONFIRMED if name in CATEGORIES else ""
    writers = [question for question in all_questions(record) if question.target(record) == name]
    sentences = {sentence for question in writers for sentence in question.written_on(record)}
    return "\n".join(line for line in text_of(record, name).splitlines() if line not in sentences)
