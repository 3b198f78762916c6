"""What a field of a 記録票 is. Each module of `kinds` declares its own, in the order of the paper."""

from dataclasses import KW_ONLY, dataclass
from enum import Enum, auto


class Owner(Enum):
    """What a value holds for, which decides the other sheets that may take it over."""

    ACTIVITY = auto()  # differs between the sheets that one proposal has for several activities
    PLAN = auto()  # may be shared by all sheets of a proposal
    COUNTERPART = auto()  # is never written into a sheet about another partner or providing activity
    COMPANY = auto()  # nor does it pass to the partner that takes the record over


@dataclass(frozen=True)
class SheetField:
    name: str
    owner: Owner
    _: KW_ONLY
    cell: str  # the row of the sheet that prints it; empty where none does
    question: str  # a key of fixtures/interview.toml; empty for a link that follows from a typed number
    is_folded: bool = False  # under the question's `more_label`
    column: str | None = ""  # of import and export, where that is not its name; None where no column carries it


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
GROUND_DOCUMENTS = SheetField("ground_documents", Owner.PLAN, cell="", question="documents")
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
