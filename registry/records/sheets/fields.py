"""Describes the fields of a record (記録票).

Each module of `kinds` declares its own, in the order of the printed form.
"""

from dataclasses import KW_ONLY, dataclass
from enum import Enum, auto


class Owner(Enum):
    """What a record (記録票) field's value is specific to, such as one activity or one outside party.

    This decides which other records the value may be copied to.
    """

    ACTIVITY = auto()  # differs between a proposal's records for different activities
    PLAN = auto()  # may be shared by all records of a proposal
    COUNTERPART = auto()  # is never copied to a record about another partner or providing activity
    COMPANY = auto()  # like COUNTERPART, and is not passed on to a partner that takes the record over


@dataclass(frozen=True)
class SheetField:
    name: str
    owner: Owner
    _: KW_ONLY
    cell: str  # the row of the sheet that prints it; empty where none does
    question: str  # a key of fixtures/interview.toml; empty for a link that is derived from an entered number
    is_folded: bool = False  # shown collapsed, under the question's `more_label`
    column: str | None = ""  # its import and export column, if that differs from its name; None if it has no column


ACTIVITY_LINK = SheetField("activity", Owner.ACTIVITY, cell="", question="", column="business")
BUSINESS = (
    ACTIVITY_LINK,
    SheetField("activity_number", Owner.ACTIVITY, cell="activity_number", question="business"),
    SheetField(
        "department_name", Owner.PLAN, cell="department", question="business", is_folded=True, column="department"
    ),
    SheetField("activity_name", Owner.ACTIVITY, cell="activity_name", question="business", column="business"),
)
FLOW_STEPS = SheetField("flow_steps", Owner.COUNTERPART, cell="", question="flow")
SYSTEM_NAME = SheetField("system_name", Owner.COUNTERPART, cell="", question="system")
GROUND_DOCUMENTS = SheetField("ground_documents", Owner.PLAN, cell="", question="documents")
DISTINCTION = SheetField("distinction", Owner.COMPANY, cell="", question="distinction")
APPLIED_ON = SheetField("applied_on", Owner.PLAN, cell="", question="criterion")
RESPONSIBLE = SheetField("responsible", Owner.PLAN, cell="responsible", question="business", is_folded=True)


def period_fields(question: str) -> tuple[SheetField, ...]:
    cell = "period_from"
    return (
        SheetField("period_from", Owner.PLAN, cell=cell, question=question, column="start"),
        SheetField("period_to", Owner.PLAN, cell=cell, question=question, column="end"),
        SheetField("continues_from", Owner.PLAN, cell=cell, question=question, is_folded=True, column="start"),
    )


def kind_fields(question: str) -> tuple[SheetField, ...]:
    return (
        SheetField("kinds", Owner.COUNTERPART, cell="kinds", question=question),
        SheetField("kinds_other", Owner.COUNTERPART, cell="kinds", question=question, is_folded=True),
    )


def ground_fields(question: str) -> tuple[SheetField, ...]:
    return (
        SheetField("grounds", Owner.PLAN, cell="grounds", question=question),
        SheetField("ground_law", Owner.PLAN, cell="grounds", question=question),
        SheetField("ground_reason", Owner.PLAN, cell="grounds", question=question),
        SheetField("criterion_article", Owner.PLAN, cell="grounds", question="criterion"),
        SheetField("criterion_type", Owner.PLAN, cell="grounds", question="criterion"),
    )


def use_form_fields(question: str) -> tuple[SheetField, ...]:
    return (
        SheetField("use_forms", Owner.PLAN, cell="forms", question=question),
        SheetField("use_forms_other", Owner.PLAN, cell="forms", question=question, is_folded=True),
    )
