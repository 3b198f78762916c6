"""What identifies a record without a number: its business, department, other side, start and content."""

from itertools import combinations
from typing import Any

from django.utils.text import Truncator

from nerima_core.common.text import name_key
from nerima_core.common.wareki import PartialDate
from registry.records.partners.names import PartnerBook
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind, kind_of

_SUBJECT_LENGTH = 40


def content_fields(kind: RecordKind) -> tuple[str, ...]:
    """The fields that say what a record is about."""
    return ("subject", "work", "purpose") if kind is OUTSOURCING else ("purpose",)


def content_keys(record: Any) -> dict[str, str]:
    """Those of them that are filled in, without regard to width and spaces."""
    texts = {name: getattr(record, name) for name in content_fields(kind_of(record))}
    return {name: name_key(text) for name, text in texts.items() if text.strip()}


def subject_of(record: Any) -> str:
    """The 件名 of an outsourcing; of a migrated one without it, the beginning of its 委託内容."""
    if kind_of(record) is not OUTSOURCING:
        return ""
    return str(record.subject.strip() or Truncator(" ".join(record.work.split())).chars(_SUBJECT_LENGTH))


def paper_period(record: Any) -> tuple[PartialDate, PartialDate]:
    """Start and end as the sheet has them; the end is blank for a record that goes on."""
    if kind_of(record) is LINKAGE:
        return record.linked_on, record.linked_until
    return record.period_from or record.continues_from, record.period_to


def sides(record: Any, partners: PartnerBook) -> tuple[int | str, int | str]:
    """Keys of the record's business and of its other side."""
    own = record.activity_id or name_key(record.activity_name)
    if kind_of(record) is OUT_OF_PURPOSE:
        return own, record.providing_activity_id or name_key(record.providing_activity_name)
    return own, partners.key(record.partner_name)


class RecordIndex:
    """Records of one kind, found in constant time by another record that is the same one.

    The content is the same where all fields agree that both have filled in: a record stays the same one when its
    department completes it.
    """

    def __init__(self, partners: PartnerBook) -> None:
        self._partners = partners
        self._filled: dict[tuple[str, ...], None] = {}
        self._values: dict[tuple[Any, ...], Any] = {}

    def add(self, record: Any, value: Any) -> None:
        """Let `find` answer `value` for this record; a later one takes the place of an earlier one."""
        frame, content = self._frame(record), content_keys(record)
        filled = tuple(content)
        self._filled[filled] = None
        for size in range(1, len(filled) + 1):
            for part in combinations(content.items(), size):
                self._values[frame, filled, part] = value

    def find(self, record: Any) -> Any:
        """The value of the same record, by preference of one with the same fields filled in; None without one."""
        frame, content = self._frame(record), content_keys(record)
        for filled in (tuple(content), *self._filled):
            shared = tuple(item for item in content.items() if item[0] in filled)
            if (frame, filled, shared) in self._values:
                return self._values[frame, filled, shared]
        return None

    def _frame(self, record: Any) -> tuple[Any, ...]:
        return *sides(record, self._partners), record.proposal.department_id, paper_period(record)[0].start
