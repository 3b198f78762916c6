"""What the templates of the history show."""

from dataclasses import dataclass, field
from datetime import date, datetime

from nerima_core.common.wareki import format_date
from nerima_core.history.record_history import Chapter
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
    hides_filing: bool = False  # so its reason and its approval are unknown, not missing


@dataclass(frozen=True)
class MarginLine:
    """A cell, or a field that the sheet does not print. Without a credit, `remark` says why."""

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
    label: str  # empty where the panel's heading says it
    before: str
    after: str

    @property
    def pieces(self) -> list[DiffSegment]:
        return changed_words(self.before, self.after)


@dataclass(frozen=True)
class LaterVersion:
    """An accepted version that takes effect after the one shown."""

    chapter: Chapter
    first_day: date
    is_planned: bool

    def __str__(self) -> str:
        return f"{self.chapter.name}（{format_date(self.first_day)}から{'・予定' if self.is_planned else ''}）"


@dataclass(frozen=True)
class ReplyLine:
    """A comment that was answered without a change."""

    version_name: str
    comment: str
    written: Write
    reply: str
    answered: Write


@dataclass(frozen=True)
class ChangeLine:
    """The changes of one step that share a reason and an approval."""

    credit: Credit
    reason: str
    approval: Approval | None
    author: Write | None  # of the request that the step carried out
    changes: list[FieldChange] = field(default_factory=list)
    is_of_fields: bool = True
    acceptance: Credit | None = None  # only where nobody approved
    later: LaterVersion | None = None
    reason_label: str = "理由"
    proposal: PageLink | None = None  # only if it is not that of the version shown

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
    fields: list[str]  # empty for a step of the procedure
    reason: str
    state: str  # why its changes are not on the sheet shown


@dataclass(frozen=True)
class StepGroup:
    """One step that changed something, or a run of those that did not. Newest first."""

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
