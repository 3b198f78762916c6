"""Reads and sets the answers that may be given after a record was accepted, without changing what its sheet prints.

Each has a name, which forms and import columns share: that of a field in `answer_columns.FIELDS`, `answer_KEY` for a
question, or `custom_N` for a custom field. An unknown answer is "" or [].
"""

from collections.abc import Mapping

from django.core.exceptions import ValidationError
from django.db.models import Q

from registry.activities.custom_fields import values as custom_values
from registry.records.interview import answer_columns, stored_answers
from registry.records.interview.cells import cell_of
from registry.records.interview.question_definitions import Question, questions
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import RecordKind, kind_of
from registry.records.states import Status

type Answers = Mapping[str, str | list[str]]

_PREFIX = "answer_"
_PRINTED = "「{label}」は、記録票や資料に記載されている回答です。変更の案件で修正してください。"
_PRINTED_NUMBER_DATA = (
    "特定個人情報を含むかどうかは、根拠に関わり、記録票に記載されます。変更の案件または正誤で修正してください。"
)
_WITHOUT_CLOUD = "「保存先」は、「クラウドへの保存」が「保存する」の場合のみ回答してください。"


def name_of(question: Question) -> str:
    return _PREFIX + question.key


def question_named(name: str) -> Question | None:
    return questions()[name.removeprefix(_PREFIX)] if name.startswith(_PREFIX) else None


def has_no_field(name: str) -> bool:
    """Return whether the answer `name` is stored in a JSON column, and not in a model field of its own."""
    return name.startswith(_PREFIX) or custom_values.is_custom(name)


def field_names(kind: RecordKind) -> list[str]:
    return [name for name in answer_columns.FIELDS if name in kind.editable]


def known_answer(question: Question, record: RecordVersion) -> list[str]:
    return [code for code in question.answer(record) if code not in stored_answers.UNKNOWN]


def built_in_answers(record: RecordVersion) -> dict[str, str | list[str]]:
    """Return the record's answers by name, without its custom fields. It runs no query."""
    kind = kind_of(record)
    chosen = {name_of(question): known_answer(question, record) for question in answer_columns.lasting_questions(kind)}
    return {name: getattr(record, name) for name in field_names(kind)} | chosen


def is_printed(question: Question, record: RecordVersion) -> bool:
    """Return whether a document prints the record's answer, or the sentence that it wrote. Then it cannot be changed.

    The council's paper on a change lists how the texts of both versions differ, also those that no sheet prints.
    """
    if question.cell and question.key not in record.printed_answers and known_answer(question, record):
        return True
    target = question.target(record)
    if not target or {*question.written_on(record)}.isdisjoint(_lines(record, target)):
        return False
    changes = type(record).objects.filter(Q(replaces=record.pk, ends_on=None) & ~Q(status=Status.WITHDRAWN))
    return bool(cell_of(record, target) or record.is_change or (record.pk and changes.exists()))


def set_answers(record: RecordVersion, answers: Answers) -> None:
    """Set answers that differ from the record's. Does not save.

    Raises ValidationError, by name, if an answer contradicts another or the sheet would print something else. The
    record is then half changed and must be discarded. The caller has validated the values of custom fields.
    """
    printed_number_data = _printed_number_data(record)
    for name, value in answers.items():
        if question := question_named(name):
            _set_choice(record, question, list(value))
        elif custom_values.is_custom(name):
            stored = record.custom_values | {name: value}
            record.custom_values = {key: filled for key, filled in stored.items() if filled}
        else:
            setattr(record, name, value)
    # A migrated record may newly declare My Number data, because its former register did not ask.
    if _printed_number_data(record) != printed_number_data and (printed_number_data or not record.is_migrated):
        raise ValidationError({"number_data": _PRINTED_NUMBER_DATA})
    storage = name_of(questions()["storage"])
    if answers.get(storage) and questions()["cloud"].answer(record) != ["yes"]:
        raise ValidationError({storage: _WITHOUT_CLOUD})


def _set_choice(record: RecordVersion, question: Question, answer: list[str]) -> None:
    if is_printed(question, record):
        raise ValidationError({name_of(question): _PRINTED.format(label=question.heading)})
    if error := question.combination_error(answer):
        raise ValidationError({name_of(question): error})
    if question.cell:
        record.printed_answers = {question.key: question.answer(record)} | record.printed_answers
    if target := question.target(record):
        _replace_unprinted_sentences(record, question, target, answer)
    stored = stored_answers.read(record.answers) | {question.key: answer}
    record.answers = {key: codes for key, codes in stored.items() if codes}


def _replace_unprinted_sentences(record: RecordVersion, question: Question, target: str, answer: list[str]) -> None:
    """Replace the sentences of the former answer, if the text has them, because they would outvote the new answer."""
    lines = _lines(record, target)
    former = question.written_on(record)
    if places := [place for place, line in enumerate(lines) if line in former]:
        kept = [line for line in lines if line not in former]
        setattr(record, target, "\n".join([*kept[: places[0]], *question.sentences(answer), *kept[places[0] :]]))


def _lines(record: RecordVersion, name: str) -> list[str]:
    return str(getattr(record, name)).splitlines()


def _printed_number_data(record: RecordVersion) -> str:
    return record.number_data if record.has_number_data and kind_of(record).has_grounds else ""
