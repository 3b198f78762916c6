"""A step is one line of すべての変更, and an edit is what it did to one field."""

import dataclasses
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

from oversight.audits.sheet_history.approvals import Approval
from oversight.audits.sheet_history.fields import TracedField
from oversight.audits.sheet_history.writes import Write

# The margin has no room for the permission table's names.
_SHORT_LABELS = {
    "correct_record": "正誤",
    "correct_activity": "訂正",
    "correct_collecting_forms": "訂正",
    "correct_personal_file": "訂正",
    "approve_renewal": "年度更新",
    "submit_renewal": "年度更新",
    "update_entries": "一括反映",
    "transfer_activity": "移管",
    "complete_activity_transfer": "移管",
    "import_register": "取込み",
    "load_demo": "取込み",
    "accept_proposal": "受理",
    "migrate_record": "移行",
    "record_contract": "契約内容の登録",
    "register_activity": "登録",
    "register_personal_file": "登録",
}


class Phase(Enum):
    """When a draft was edited."""

    CREATION = auto()
    DRAFT = auto()
    CHANGE = auto()
    RETURNED = auto()


@dataclass(eq=False)
class HistoryStep:
    """One operation, or the saves of a draft that one person made in a row on one day."""

    writes: list[Write]
    version: int | None  # the one that it is mainly about
    phase: Phase | None  # None unless it edits a draft
    reason: str
    returned: Write | None = None  # the return that it follows
    edits: list[Edit] = dataclasses.field(default_factory=list)

    @property
    def first(self) -> Write:
        return self.writes[0]

    def label(self, version_name: str) -> str:
        if self.phase is None:
            return short_label(self.first)
        return {
            Phase.CREATION: "作成",
            Phase.DRAFT: "下書きの編集",
            Phase.CHANGE: f"{version_name}の編集",
            Phase.RETURNED: "差戻し後の修正",
        }[self.phase]


@dataclass(eq=False)
class Edit:
    step: HistoryStep
    version: int
    field: TracedField
    before: str
    after: str
    when: datetime
    position: int  # of its operation, since a clock can be set back
    is_original: bool  # the entry began with it
    approval: Approval | None = None
    acceptance: Write | None = None  # the office's 登録 or 受理
    saves: list[Write] = dataclasses.field(default_factory=list)
    is_first_day: bool = False  # it says from when a change holds
    follows_base: bool = False  # `before` is the first day of the version before, which still stands


def short_label(write: Write) -> str:
    return _SHORT_LABELS.get(write.action, write.label)
