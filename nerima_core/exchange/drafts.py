"""行の下書き: what a row of a file means for the register, before anything is written."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.db import models

from nerima_core.exchange.questions import Question


class Outcome(models.TextChoices):
    """行の判定."""

    NEW = "new", "新規"
    CHANGED = "changed", "変更"
    SAME = "same", "同じ"
    WRONG = "wrong", "誤り"


@dataclass(frozen=True)
class Fault:
    """誤り: the column (empty for the whole row), what stands in its cell, and what is wrong with it."""

    column: str
    value: str
    message: str


@dataclass(frozen=True)
class Change:
    """変更: a column, what the register says and what the file says."""

    column: str
    before: str
    after: str


@dataclass(frozen=True)
class Remark:
    """読み取りの注記: how a cell was understood where that is not what it says; `facts` tell a machine the same.

    One that `is_guess` is asked about.
    """

    column: str
    message: str
    facts: Mapping[str, Any] = field(default_factory=dict)
    is_guess: bool = False


@dataclass(frozen=True)
class Unknown:
    """A value that the register does not know, and what it may mean."""

    column: str
    value: str
    choices: Sequence[str]


@dataclass
class Draft:
    """行の下書き.

    line      the row's number as a spreadsheet shows it
    standing  what the register holds under the row's key; None for a new row
    state     attribute → value, as the register stands; empty for a new row
    values    attribute → value, as the file says; only for the columns that it has
    kind      what writing it would be, in words: 新規, 訂正, 変更（… から）, 廃止
    """

    line: int
    standing: Any = None
    state: dict[str, Any] = field(default_factory=dict)
    values: dict[str, Any] = field(default_factory=dict)
    changes: list[Change] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    remarks: list[Remark] = field(default_factory=list)
    questions: list[Question] = field(default_factory=list)
    unknown: Sequence[Unknown] = ()
    record: Any = None  # the row as the reader made it (exchange.rows.Record)
    title: str = ""
    kind: str = ""
    life: Any = None  # of a versioned register: what is to be written (exchange.lives)

    @property
    def changed_labels(self) -> set[str]:
        """The headings of the columns that it changes."""
        return {change.column for change in self.changes}

    @property
    def is_new(self) -> bool:
        """Whether the register has no such entry yet."""
        return self.standing is None

    @property
    def words(self) -> str:
        """What a person reads of the row beside its changes and faults, a line each."""
        return "\n".join(filter(None, [self.kind, *(f"{each.column}：{each.message}" for each in self.remarks)]))

    def refuse(self, question: Question) -> None:
        """Make the row wrong until `question` is answered."""
        value = question.value or (self.record.cells.get(question.column, "") if self.record else "")
        self.faults.append(Fault(question.column, value, question.message))

    def target(self, name: str, default: Any = None) -> Any:
        """What the register would hold: the file's word where it has one, else what stands there."""
        return self.values.get(name, self.state.get(name, default))

    @property
    def outcome(self) -> Outcome:
        """The verdict."""
        if self.faults:
            return Outcome.WRONG
        if self.is_new:
            return Outcome.NEW
        return Outcome.CHANGED if self.changes else Outcome.SAME
