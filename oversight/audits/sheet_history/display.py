"""Data classes that the change history templates display."""

from dataclasses import dataclass, field
from datetime import date, datetime

from nerima_core.common.wareki import format_date
from nerima_core.history.record_history import VersionSummary
from nerima_core.web.sheet_cells import Cell
from oversight.audits.sheet_history.approvals import Approval
from oversight.audits.sheet_history.inline_diff import DiffSegment, changed_words
from oversight.audits.sheet_history.registers.base import PageLink
from oversight.audits.sheet_history.writes import Person, Write


@dataclass(frozen=True)
class Credit:
    step: str
    when: datetime
    person: Person
    is_original: bool = False
    hides_filing: bool = False  # if true, the reason and the approval are hidden from the reader rather than missing


@dataclass(frozen=True)
class MarginLine:
    """The note on a change history page that says who wrote one cell of a form, or a field that it does not print.

    If `credit` is None, `remark` explains why no author is shown.
    """

    key: str
    label: str
    text: str
    cell: Cell | None
    credit: Credit | None
    remark: str = ""
    has_reply: bool = False

    @property
    def is_changed(self) -> bool:
        return self.credit is not None and not self.credit.is_original


@dataclass(frozen=True)
class FieldChange:
    label: str  # empty if the panel's heading already names the field
    before: str
    after: str

    @property
    def pieces(self) -> list[DiffSegment]:
        return changed_words(self.before, self.after)


@dataclass(frozen=True)
class LaterVersion:
    """An accepted version that takes effect after the one shown."""

    chapter: VersionSummary
    first_day: date
    is_planned: bool

    def __str__(self) -> str:
        return f"{self.chapter.name}（{format_date(self.first_day)}から{'・予定' if self.is_planned else ''}）"


@dataclass(frozen=True)
class ReplyLine:
    """A reviewer's comment and its reply on a change history page, where the commented cell was left unchanged."""

    version_name: str
    comment: str
    written: Write
    reply: str
    answered: Write


@dataclass(frozen=True)
class ChangeLine:
    """The field changes, from one step in a register entry's history, that share a reason and an approval."""

    credit: Credit
    reason: str
    approval: Approval | None
    author: Write | None  # the write that created the renewal or plan change that this step carried out
    changes: list[FieldChange] = field(default_factory=list)
    is_of_fields: bool = True
    # shown instead of an approval if there was none; for a scheduled change, its execution
    acceptance: Credit | None = None
    later: LaterVersion | None = None
    reason_label: str = "理由"
    proposal: PageLink | None = None  # set only if it differs from the proposal of the version shown

    @property
    def labels(self) -> str:
        return "、".join(change.label for change in self.changes if change.label)


@dataclass(frozen=True)
class Panel:
    title: str
    lines: list[ChangeLine]  # newest first
    original: list[ChangeLine]
    remark: str = ""
    replies: list[ReplyLine] = field(default_factory=list)  # newest first


@dataclass(frozen=True)
class StepLine:
    key: str
    credit: Credit
    fields: list[str]  # empty for a workflow step that changed no field
    reason: str
    state: str  # why the step's changes are not on the sheet shown


@dataclass(frozen=True)
class StepGroup:
    """A group in a register entry's change history: one step that changed fields, or a run of steps that changed none.

    `lines` are newest first.
    """

    lines: list[StepLine]

    @property
    def is_folded(self) -> bool:
        return not self.lines[0].fields

    @property
    def step_keys(self) -> list[str]:
        return [line.key for line in self.lines]

    @property
    def span(self) -> str:
        newest = self.lines[0].credit.step
        return f"{self.lines[-1].credit.step}から{newest}まで" if len(self.lines) > 1 else newest
