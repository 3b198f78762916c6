"""Maps between the cells of a record's sheet (記録票) and the questions that fill them."""

from collections.abc import Sequence

from registry.records.interview.question_definitions import Question, questions, questions_of
from registry.records.interview.steps import applies
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of


def cell_of(record: RecordVersion, name: str) -> str:
    """Return the key of the sheet's cell that prints the field `name`, or "" if none does."""
    return next((field.cell for field in kind_of(record).fields if field.name == name), "")


def question_of(record: RecordVersion, name: str) -> Question | None:
    """Return the interview question that asks for the field `name`, or None."""
    key = next((field.question for field in kind_of(record).fields if field.name == name), "")
    return questions().get(key)


def all_questions(record: RecordVersion) -> list[Question]:
    """Return all the questions that fill in a record (記録票), or [] for a version that only ends it.

    First come those on its page of questions, then those reached only from a cell of its official form.
    """
    if record.is_end:
        return []
    of_fields = [questions()[field.question] for field in kind_of(record).fields if field.question]
    return list(dict.fromkeys([*questions_of(record), *of_fields]))


def printing_cells(question: Question, record: RecordVersion) -> set[str]:
    """Return the keys of the sheet's cells that print the question's fields, answer or generated sentence."""
    cells = {field.cell for field in question.sheet_fields(record)}
    cells |= {question.cell, cell_of(record, question.target(record))}
    return cells - {""}


def questions_in(record: RecordVersion, cell: str, records: Sequence[RecordVersion]) -> list[Question]:
    """Return the applicable questions that fill one cell of the record's sheet. `records` are the proposal's sheets."""
    filling = [question for question in all_questions(record) if cell in printing_cells(question, record)]
    return [question for question in filling if applies(question, record, records)]
