"""前回との比べ: what a 変更 changes and what a 差戻し had mended, text by text, for those who review it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Self

from django.utils.safestring import SafeString

from common.wareki import PartialDate
from file_register.activity_lines import names_of
from printing import marks
from records.models import Proposal, RecordVersion
from records.register.superseded import filed_against
from records.sheets.kinds import kind_of
from records.sheets.stale import in_words_of
from records.sheets.values import written
from records.states import Status
from registry.models import Activity


@dataclass(frozen=True)
class Compared:
    """One box that changed: both texts as markup, what differs marked; empty for none."""

    label: str
    before: SafeString
    after: SafeString

    @classmethod
    def of(cls, label: str, before: str, after: str) -> Self:
        """The box `label` with both of its texts."""
        return cls(label, marks.html(marks.runs(before, after)), marks.html(marks.runs(after, before)))


def compared(record: RecordVersion) -> dict[str, Compared]:
    """By field, the boxes in which `record` differs from the version that it changes; none of a new one or an end."""
    before = None if record.is_end else filed_against(record)
    return between(before, record) if before else {}


def as_returned(proposal: Proposal, records: Sequence[RecordVersion]) -> dict[RecordVersion, RecordVersion]:
    """Return each sheet as it stood when its reviewer last gave it back.

    The office never saw what a head gave back within the department. One statement for each kind of sheet.
    """
    returns = ["return_proposal"] if proposal.status == Status.SUBMITTED else ["return_proposal", "send_back_proposal"]
    returns.append("reopen_proposal")
    found: dict[RecordVersion, RecordVersion] = {}
    for model in {type(record) for record in records}:
        sheets = {record.pk: record for record in records if type(record) is model}
        trail = model.history.filter(id__in=sheets, action__in=returns).order_by("history_id")
        last = {line.id: line.instance for line in trail}
        found |= {sheets[pk]: returned for pk, returned in last.items()}
    return found


def between(earlier: RecordVersion, record: RecordVersion) -> dict[str, Compared]:
    """By field, the boxes in which two states of a record differ."""
    fields = [record._meta.get_field(name) for name in kind_of(record).editable]
    changed = [one for one in fields if one.value_from_object(record) != one.value_from_object(earlier)]
    texts = [(one, text_of(earlier, one.name), text_of(record, one.name)) for one in changed]
    return {
        one.name: Compared.of(kind_of(record).label_of(one.name), old, new) for one, old, new in texts if old != new
    }


def text_of(record: RecordVersion, name: str) -> str:
    """A field as a person reads it."""
    value: Any = getattr(record, name)
    if isinstance(value, Activity):
        return f"{value.number or ''} {names_of([value]).get(value.pk, '')}".strip()
    return written(value) if isinstance(value, PartialDate) else in_words_of(record)(name, value)
