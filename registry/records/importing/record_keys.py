"""Identifies a record that has no ID by its activity, department, other party, start date and content."""

from itertools import combinations
from typing import Any

from django.utils.text import Truncator

from nerima_core.common.text import name_key
from nerima_core.common.wareki import PartialDate
from registry.records.partners.names import PartnerIndex
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind, kind_of

_SUBJECT_LENGTH = 40


def content_fields(kind: RecordKind) -> tuple[str, ...]:
    """Return the names of the fields that describe what a record of this kind is about."""
    return ("subject", "work", "purpose") if kind is OUTSOURCING else ("purpose",)


def content_keys(record: Any) -> dict[str, str]:
    """Return the record's non-blank content fields by name, normalized for width and spaces."""
    texts = {name: getattr(record, name) for name in content_fields(kind_of(record))}
    return {name: name_key(text) for name, text in texts.items() if text.strip()}


def subject_of(record: Any) -> str:
    """Return an outsourcing's subject (件名), or else the beginning of its work description (委託内容); "" for other
    kinds.
    """
    if kind_of(record) is not OUTSOURCING:
        return ""
    return str(record.subject.strip() or Truncator(" ".join(record.work.split())).chars(_SUBJECT_LENGTH))


def printed_period(record: Any) -> tuple[PartialDate, PartialDate]:
    """Return the start and end as written on the record's sheet. The end is blank for an open-ended record."""
    if kind_of(record) is LINKAGE:
        return record.linked_on, record.linked_until
    return record.period_from or record.continues_from, record.period_to


def party_keys(record: Any, partners: PartnerIndex) -> tuple[int | str, int | str]:
    """Return comparison keys for the record's activity and its other party (the partner, or the providing activity)."""
    own = record.activity_id or name_key(record.activity_name)
    if kind_of(record) is OUT_OF_PURPOSE:
        return own, record.providing_activity_id or name_key(record.providing_activity_name)
    return own, partners.key(record.partner_name)


class RecordIndex:
    """An index of records of one kind that finds a duplicate of a given record in constant time.

    Only the content fields that both records have filled in are compared, so a record still matches after its
    department completes it.
    """

    def __init__(self, partners: PartnerIndex) -> None:
        self._partners = partners
        self._filled: dict[tuple[str, ...], None] = {}
        self._values: dict[tuple[Any, ...], Any] = {}

    def add(self, record: Any, value: Any) -> None:
        """Index the record so that `find` returns `value` for it. A later duplicate replaces an earlier one.

        A record whose content fields are all blank is not indexed.
        """
        frame, content = self._frame(record), content_keys(record)
        filled = tuple(content)
        self._filled[filled] = None
        for size in range(1, len(filled) + 1):
            for part in combinations(content.items(), size):
                self._values[frame, filled, part] = value

    def find(self, record: Any) -> Any:
        """Return the value indexed for a duplicate of the record, or None.

        One with the same fields filled in is preferred.
        """
        frame, content = self._frame(record), content_keys(record)
        for filled in (tuple(content), *self._filled):
            shared = tuple(item for item in content.items() if item[0] in filled)
            if (frame, filled, shared) in self._values:
                return self._values[frame, filled, shared]
        return None

    def _frame(self, record: Any) -> tuple[Any, ...]:
        return *party_keys(record, self._partners), record.proposal.department_id, printed_period(record)[0].start
