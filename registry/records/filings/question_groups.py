"""Finds the questions that one edit link (変更) on a sheet opens: those of a cell or a field,
or a single one.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from registry.activities.custom_fields.values import fields_of
from registry.records.interview import question_definitions
from registry.records.interview.cells import all_questions, cell_of, question_of, questions_in
from registry.records.interview.question_definitions import CUSTOM, Question
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import LINKAGE, kind_of

# A comment is stored under a form field's name. These two form fields have differently named model fields.
_COLUMNS = {"criterion": "criterion_type", "contractor": "partner_name"}
CHOICE_PREFIX = "choice-"  # name prefix of a comment on an answer that has no model field
CHANGE_DAY = "change_day"  # name of a comment on a change's effective date, if no cell prints that
# Fields into which the chosen answers write their sentences, one per line.
SENTENCE_FIELDS = ("protection", "demanded_measures", "linkage_form")
ITEM_FIELDS = frozenset({"items", "provided_items", "received_items", "kinds", "kinds_other"})


@dataclass(frozen=True)
class Topic:
    questions: Sequence[Question]
    cell: str  # the cell to return to after saving; empty for an answer that is not printed
    label: str = ""  # empty to use the cell's own label
    only: str = ""  # if set, only this field of the question is shown

    def names(self, record: RecordVersion) -> set[str]:
        """Return the names of the record's fields that are written when this group of questions is answered."""
        names = {name for question in self.questions for name in question.names(record)}
        return names | {question.target(record) for question in self.questions} - {""}


def column_of(field: str) -> str:
    return _COLUMNS.get(field, field)


def query_for(record: RecordVersion, name: str) -> dict[str, str]:
    """Return the URL query parameters that open the record's question on which a reviewer commented.

    `name` is the comment's stored target: a multiple-choice question, the date of a change, a field or a cell.
    """
    if name.startswith(CHOICE_PREFIX):
        return {"question": name.removeprefix(CHOICE_PREFIX)}
    if name == CHANGE_DAY:
        return {"day": "1"}
    return {"field": name} if column_of(name) in kind_of(record).editable else {"cell": name}


def day_field(change: RecordVersion) -> str:
    """Return the name of the field in which a change to a record (記録票) stores its effective date."""
    if kind_of(change) is LINKAGE:
        return "changed_on"
    if getattr(change, "applied_on", None):
        return "applied_on"
    return "continues_from" if getattr(change, "continues_from", None) else "period_from"


def find_topic(record: RecordVersion, records: Sequence[RecordVersion], query: Mapping[str, Any]) -> Topic | None:
    """Return the questions for editing the part of a record (記録票) that the URL query selects, or None if none.

    The query has `question`, `cell`, `day` (a change's effective date), or `field`. `records` are all records of the
    proposal.
    """
    if query.get("question") == CUSTOM and not record.is_end and fields_of(record):
        return choice_topic(record, [question_definitions.questions()[CUSTOM]])
    for question in all_questions(record):
        if question.choices and question.key == query.get("question"):
            return choice_topic(record, [question])
    is_drafted_change = record.is_change and record.valid_from is None
    if "day" in query and is_drafted_change and (topic := field_topic(record, day_field(record), records)):
        return replace(topic, label="変更する日", only=day_field(record))
    if "cell" in query:
        return cell_topic(record, query.get("cell", ""), records)
    return field_topic(record, query.get("field", ""), records)


def choice_topic(record: RecordVersion, questions: Sequence[Question]) -> Topic:
    first = questions[0]
    cell = first.cell or cell_of(record, first.target(record))
    return Topic(questions, cell, "・".join(question.label for question in questions))


def cell_topic(record: RecordVersion, cell: str, records: Sequence[RecordVersion]) -> Topic | None:
    """Return the questions that fill one cell of the record's printed form, or None if it has none.

    For a cell of sentences generated from answers, return the question for its text field, since each sentence links to
    its own question.
    """
    if cell in SENTENCE_FIELDS:
        return field_topic(record, cell, records)
    questions = questions_in(record, cell, records)
    return Topic(questions, cell) if questions else None


def field_topic(record: RecordVersion, field: str, records: Sequence[RecordVersion]) -> Topic | None:
    """Return the question that edits a record's field, with the multiple-choice ones printed in the same cell.

    Returns None if the field has no question, or if this version only ends the record (終了).
    """
    name = column_of(field)
    question = question_of(record, name)
    if question is None or record.is_end:
        return None
    cell = cell_of(record, name)
    choices = [choice for choice in questions_in(record, cell, records) if choice.cell == cell and choice != question]
    return Topic([*choices, question], cell, kind_of(record).label_of(name))


def extension_topic(record: RecordVersion) -> Topic:
    """Return the questions for extending a record: its end date, and its contract's end date if it has one."""
    names = ["linked_until" if kind_of(record) is LINKAGE else "period_to"]
    if getattr(record, "contract_to", None):
        names.append("contract_to")
    questions = [question for name in names if (question := question_of(record, name))]
    return Topic(questions, cell_of(record, names[0]))
