"""What the sheets of one kind in a proposal may share. Their activities or their counterparts tell them apart."""

from collections.abc import Iterable, Sequence

from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.kinds.base import is_empty


def differing(one: RecordVersion, other: RecordVersion, names: Iterable[str]) -> list[str]:
    """Those of the fields in which two sheets say different things."""
    return [name for name in names if one.serializable_value(name) != other.serializable_value(name)]


def are_of_two_activities(one: RecordVersion, other: RecordVersion) -> bool:
    """Whether both name an activity, and not the same."""
    both = one.activity_name and other.activity_name
    return bool(both and differing(one, other, ["activity_number", "activity_name"]))


def are_of_one_service(linkage: RecordVersion, contract: RecordVersion) -> bool:
    """Whether a linkage leads to the contractor of the same activity."""
    if linkage.is_end or contract.is_end:
        return False
    return not differing(linkage, contract, ["partner_name", "activity_name"])


def shares_counterpart(source: RecordVersion, other: RecordVersion) -> bool:
    """Whether `other` has the counterpart of `source`, or is for another activity and has none yet."""
    names = kind_of(source).counterpart
    is_open = all(is_empty(other.serializable_value(name)) for name in names)
    return not differing(source, other, names) or (is_open and are_of_two_activities(source, other))


def number_of(record: RecordVersion, records: Sequence[RecordVersion]) -> int:
    """Return its place among the proposal's `records`, or 0 for the only sheet of its kind, which needs no number."""
    if sum(type(other) is type(record) for other in records) == 1:
        return 0
    return records.index(record) + 1
