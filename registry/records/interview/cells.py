"""The way from a cell of a 記録票 to its questions."""

from collections.abc import Sequence

from registry.records.interview.question_definitions import Question, questions, questions_of
from registry.records.interview.steps import applies
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of


def cell_of(record: RecordVersion, name: str) -> str:
    """Return the key of the row that prints a field; empty where none does."""
    return next((field.cell for field in kind_of(record).fields if field.name == name), "")


def question_of(record: RecordVersion, name: str) -> Question | None:
    """Return the question that asks for a field."""
    key = next((field.question for field in kind_of(record).fields if field.name == name), "")
    return questions().get(key)


def all_questions(record: RecordVersion) -> list[Question]:
    """Return the questions of its page, then those that only its sheet opens."""
    if record.is_end:
        return []
    of_fields = [questions()[field.question] for field in kind_of(record).fields if field.question]
    return list(dict.fromkeys([*questions_of(record), *of_fields]))


def printing_cells(question: Question, record: RecordVersion) -> set[str]:
    """Return the rows that print a question's fields, its answer or its sentence."""
    cells = {field.cell for field in question.sheet_fields(record)}
    cells |= {question.cell, cell_of(record, question.target(record))}
    return cells - {""}


def questions_in(record: RecordVersion, cell: str, records: Sequence[RecordVersion]) -> list[Question]:
    """Return the questions that fill a row. `records`: of the proposal."""
    filling = [question for question in all_questions(record) if cell in printing_cells(question, record)]
    return [question for question in filling if applies(question, record, records)]
