"""Compares the records of one proposal by activity and counterpart, to decide which values they may share."""

from collections.abc import Iterable, Sequence

from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.kinds.base import is_empty


def differing_fields(one: RecordVersion, other: RecordVersion, names: Iterable[str]) -> list[str]:
    """Return the fields among `names` in which the two records differ."""
    return [name for name in names if one.serializable_value(name) != other.serializable_value(name)]


def are_of_two_activities(one: RecordVersion, other: RecordVersion) -> bool:
    """Return whether both records name an activity, and the activities differ."""
    both = one.activity_name and other.activity_name
    return bool(both and differing_fields(one, other, ["activity_number", "activity_name"]))


def are_of_one_service(linkage: RecordVersion, contract: RecordVersion) -> bool:
    """Return whether a system linkage (電算結合) and an outsourcing record name the same partner and activity.

    Returns False if either one records the end of its arrangement.
    """
    if linkage.is_end or contract.is_end:
        return False
    return not differing_fields(linkage, contract, ["partner_name", "activity_name"])


def shares_counterpart(source: RecordVersion, other: RecordVersion) -> bool:
    """Return whether the records name the same other party, or `other` names none yet and is for another activity.

    The other party is the outside partner, or the activity that provides the data.
    """
    names = kind_of(source).counterpart
    is_open = all(is_empty(other.serializable_value(name)) for name in names)
    return not differing_fields(source, other, names) or (is_open and are_of_two_activities(source, other))


def number_of(record: RecordVersion, records: Sequence[RecordVersion]) -> int:
    """Return a record's 1-based position in `records`, all those of its proposal, or 0 if no other is of its kind."""
    if sum(type(other) is type(record) for other in records) == 1:
        return 0
    return records.index(record) + 1
