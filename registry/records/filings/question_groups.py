"""What one 変更 link asks: the questions of a cell, of a field or of a check, or a single question."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from registry.records.interview.cells import all_questions, cell_of, question_of, questions_in
from registry.records.interview.question_definitions import Question
from registry.records.interview.steps import applies
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import LINKAGE, kind_of

# A comment is stored under the name of a form's field, and these two are no columns.
_COLUMNS = {"criterion": "criterion_type", "contractor": "partner_name"}
CHOICE = "choice-"  # begins the name of a comment on an answer that is no field
CHANGE_DAY = "change_day"  # the name of a comment on the day of a 変更 that has no cell
# Choices write their sentences into these fields, a line each.
SENTENCE_FIELDS = ("protection", "demanded_measures", "linkage_form")
ITEM_FIELDS = frozenset({"items", "provided_items", "received_items", "kinds", "kinds_other"})


@dataclass(frozen=True)
class Topic:
    questions: Sequence[Question]
    cell: str  # to which saving leads back; empty for an answer that is not printed
    label: str = ""  # empty where the cell's own label names it
    only: str = ""  # the one field of its question that is asked

    def names(self, record: RecordVersion) -> set[str]:
        """Return the fields that its answers write."""
        names = {name for question in self.questions for name in question.names(record)}
        return names | {question.target(record) for question in self.questions} - {""}


def column_of(field: str) -> str:
    return _COLUMNS.get(field, field)


def query_for(record: RecordVersion, name: str) -> dict[str, str]:
    """Return the query that asks what a comment under that name is about."""
    if name.startswith(CHOICE):
        return {"question": name.removeprefix(CHOICE)}
    if name == CHANGE_DAY:
        return {"day": "1"}
    return {"field": name} if column_of(name) in kind_of(record).editable else {"cell": name}


def day_field(change: RecordVersion) -> str:
    """Return the field in which a 変更 keeps the day from which it holds."""
    if kind_of(change) is LINKAGE:
        return "changed_on"
    if getattr(change, "applied_on", None):
        return "applied_on"
    return "continues_from" if getattr(change, "continues_from", None) else "period_from"


def find_topic(record: RecordVersion, records: Sequence[RecordVersion], query: Mapping[str, Any]) -> Topic | None:
    """Read `question`, `cell`, `day`, or `field` with an optional `check`. `records`: of the proposal."""
    for question in all_questions(record):
        if question.choices and question.key == query.get("question"):
            return choice_topic(record, [question])
    is_drafted_change = record.is_change and record.valid_from is None
    if "day" in query and is_drafted_change and (topic := field_topic(record, day_field(record), records)):
        return replace(topic, label="変更する日", only=day_field(record))
    if "cell" in query:
        return cell_topic(record, query.get("cell", ""), records)
    if check := query.get("check"):
        settling = [question for question in all_questions(record) if question.settles and question.check == check]
        unanswered = [choice for choice in settling if applies(choice, record, records) and not choice.answer(record)]
        if unanswered:
            return choice_topic(record, unanswered)
    return field_topic(record, query.get("field", ""), records)


def choice_topic(record: RecordVersion, questions: Sequence[Question]) -> Topic:
    first = questions[0]
    cell = first.cell or cell_of(record, first.target(record))
    return Topic(questions, cell, "・".join(question.label for question in questions))


def cell_topic(record: RecordVersion, cell: str, records: Sequence[RecordVersion]) -> Topic | None:
    """A cell of sentences opens its text, since each sentence has a link to its own choice."""
    if cell in SENTENCE_FIELDS:
        return field_topic(record, cell, records)
    questions = questions_in(record, cell, records)
    return Topic(questions, cell) if questions else None


def field_topic(record: RecordVersion, field: str, records: Sequence[RecordVersion]) -> Topic | None:
    """Return the field's question, with the choice that its cell prints beside it."""
    name = column_of(field)
    question = question_of(record, name)
    if question is None or record.is_end:
        return None
    cell = cell_of(record, name)
    choices = [choice for choice in questions_in(record, cell, records) if choice.cell == cell and choice != question]
    return Topic([*choices, question], cell, kind_of(record).label_of(name))


def extension_topic(record: RecordVersion) -> Topic:
    """Return the period of a record that goes on, with that of its contract where it names one."""
    names = ["linked_until" if kind_of(record) is LINKAGE else "period_to"]
    if getattr(record, "contract_to", None):
        names.append("contract_to")
    questions = [question for name in names if (question := question_of(record, name))]
    return Topic(questions, cell_of(record, names[0]))
