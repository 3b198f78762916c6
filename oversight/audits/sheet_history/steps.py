"""Defines a history step, which is one line of the list of all changes (すべての変更), and its edits to
single fields.
"""

import dataclasses
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

from oversight.audits.sheet_history.approvals import Approval
from oversight.audits.sheet_history.fields import TracedField
from oversight.audits.sheet_history.writes import Write

# The labels in the permission table are too long for the sheet's margin.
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
# A request for abolition (廃止) takes the same actions as a registration.
_ABOLITION_LABELS = {
    action.format(register): label
    for register in ("activity", "personal_file")
    for action, label in {
        "submit_{}": "廃止の申請の提出",
        "approve_{}": "廃止の課長承認",
        "return_{}": "廃止の申請の差戻し",
        "withdraw_{}": "廃止の申請の取下げ",
        "register_{}": "廃止の登録",
    }.items()
}


class Phase(Enum):
    """When a draft register entry was edited, which determines the label of that line of its change history.

    It was being created, was edited later, was a change to an earlier version, or had been returned by a reviewer.
    """

    CREATION = auto()
    DRAFT = auto()
    CHANGE = auto()
    RETURNED = auto()


@dataclass(eq=False)
class HistoryStep:
    """One line of a change history: one operation, or one person's consecutive saves of a draft on one day."""

    writes: list[Write]
    version: int | None  # id of the version that the step mainly concerns
    phase: Phase | None  # None unless the step edits a draft
    reason: str
    returned: Write | None = None  # the return (差戻し) that preceded this step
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
    position: int  # ordinal of the edit's operation; used for ordering, since a clock can be set back
    is_original: bool  # part of the entry's initial text
    approval: Approval | None = None
    acceptance: Write | None = None  # the office's registration (登録) or acceptance (受理)
    saves: list[Write] = dataclasses.field(default_factory=list)
    is_first_day: bool = False  # the edit sets the date on which a change takes effect
    follows_base: bool = False  # `before` is the previous version's start date, which remains valid


def short_label(write: Write) -> str:
    if write.is_of_end and write.action in _ABOLITION_LABELS:
        return _ABOLITION_LABELS[write.action]
    return _SHORT_LABELS.get(write.action, write.label)
