"""一覧: the states in which the list shows files on a day, and its rows."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from file_register import duties
from file_register.kinds import FileStatus, PublicRegister
from file_register.models import PersonalFileVersion
from file_register.publication import Decision
from history.versions import in_force_on
from search.marking import Passage

USUAL_STATE = "in_force"
STATES: dict[str, str] = {
    USUAL_STATE: "有効",
    "coming": "効力発生前",
    "submitted": "提出済",
    "awaiting_head": "課長承認待ち",
    "draft": "下書き",
    "abolished": "廃止",
    "withdrawn": "取下げ",
}
# The public registers as filters of the list, and the files that wait for something to be done with them.
REGISTERS = {
    **{choice.value: f"公表：{choice.label}" for choice in PublicRegister},
    "none": "公表していない",
}


def state_condition(state: str, day: date) -> Q:
    """The versions of `found` that stand under one state of the list."""
    registered = Q(status=FileStatus.REGISTERED)
    if state == USUAL_STATE:
        return registered & in_force_on(day)
    if state == "coming":
        return registered & Q(valid_from__gt=day)
    if state == "abolished":
        return registered & Q(file__abolished_on__lte=day, has_newer=False)
    # Nobody withdrew what an undone transfer or a correction has left behind.
    return (
        Q(status=state, moved=False, is_published_copy=False, ends_on=None)
        if state == FileStatus.WITHDRAWN
        else Q(status=state)
    )


@dataclass(frozen=True)
class Row:
    """One line of the list."""

    version: PersonalFileVersion
    state: tuple[str, str]
    decision: Decision
    duty: duties.Duty | None
    register: str
    old: Passage | None = None

    @property
    def pk(self) -> int:
        """By which the row is chosen for printing."""
        return self.version.pk


def row(version: PersonalFileVersion, day: date, old: Passage | None = None) -> Row:
    """A row of `listed` with what the rule says of it, and the old text by which it was found; no statement."""
    decision, duty = duties.judged(version, day=day)
    register = PublicRegister(version.entry_register).label if version.entry_register else ""
    return Row(version, version.state_on(day), decision, duty, register, old)
