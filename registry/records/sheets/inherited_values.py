"""Finds the values that a new record inherits from a record of another kind in the same proposal."""

from collections.abc import Sequence
from typing import Any

from registry.records.models import LinkageVersion, OutsourcingVersion, RecordVersion
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.handled_items import with_received, without_received
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.kinds.base import is_empty

# Field -> the fields of other record kinds that mean the same.
_OF_THE_PLAN = {
    "purpose": ("purpose",),
    "period_from": ("period_from", "linked_on"),
    "period_to": ("period_to", "linked_until"),
    "continues_from": ("continues_from",),
    "linked_on": ("period_from", "continues_from"),
    "linked_until": ("period_to",),
    "continuing_clause": ("continuing_clause",),
    "ground_documents": ("ground_documents",),
}
_LAST_DAYS = ("period_to", "linked_until")
_OF_THE_BUSINESS = {name: (name,) for name in ("activity_number", "activity_name")}
_OF_THE_PARTNER = {
    **{name: (name,) for name in ("partner_name", "partner_address", "onward_partners", "volume", "flow_steps")},
    "system_name": ("system_name",),
    "items": ("items", "provided_items"),
    "provided_items": ("items",),
}


def earlier_of_another_kind(record: RecordVersion, records: Sequence[RecordVersion]) -> RecordVersion | None:
    earlier = [one for one in records if one.position < record.position and one.lock and not one.is_end]
    return next((one for one in reversed(earlier) if type(one) is not type(record)), None)


def carried_values(record: RecordVersion, source: RecordVersion) -> dict[str, Any]:
    """Return values that the empty fields of a new `record` (記録票) can take from `source`, another such record.

    They are in the order of the printed form. Values about the outside partner or the business activity are not taken
    if `record` already names a different one.
    """
    fields = dict(_OF_THE_PLAN)
    for name, group in (("activity_name", _OF_THE_BUSINESS), ("partner_name", _OF_THE_PARTNER)):
        if getattr(record, name, "") in ("", getattr(source, name, "")):
            fields |= group
    for name, other in (
        ("period_from", "continues_from"),
        ("period_to", "continues_from"),
        ("continues_from", "period_from"),
    ):
        if getattr(record, other, None):  # a record uses only one of the two ways to state its period
            del fields[name]
    values = {}
    for name in kind_of(record).editable:
        if name in fields and is_empty(getattr(record, name)):
            known = [getattr(source, other, None) for other in _sources(source, record, name)]
            if value := next((one for one in known if not is_empty(one)), None):
                values[name] = value
    if "items" in values:
        values["items"] = corresponding_value(source, record, "items")
    return values


def corresponding_value(source: RecordVersion, record: RecordVersion, name: str) -> object:
    """Return the value on `source` that corresponds to the field `name` of `record`, or None if it has no such field.

    The end dates of a contract and a system linkage (電算結合) do not correspond.
    """
    if name == "items" and isinstance(source, LinkageVersion) and isinstance(record, OutsourcingVersion):
        return with_received(source.provided_items, source)
    if name == "provided_items" and isinstance(source, OutsourcingVersion) and isinstance(record, LinkageVersion):
        return without_received(source.items, record)
    known = [getattr(source, other) for other in _sources(source, record, name) if hasattr(source, other)]
    return next((one for one in known if not is_empty(one)), next(iter(known), None))


def fillable_fields(record: RecordVersion, source: RecordVersion, names: Sequence[str]) -> list[str]:
    """Return the empty fields of `record` that can be filled from one of the fields `names` of `source`."""
    carried = [*_OF_THE_PLAN]
    if getattr(record, "partner_name", "") in ("", getattr(source, "partner_name", "")):
        carried += [*_OF_THE_PARTNER, *CATEGORIES]
    empty = [name for name in kind_of(record).editable if name in carried and is_empty(getattr(record, name))]
    return [name for name in empty if not set(names).isdisjoint(_sources(source, record, name))]


def _sources(source: RecordVersion, record: RecordVersion, name: str) -> tuple[str, ...]:
    if type(source) is type(record):
        return (name,)
    # A linkage often outlasts a yearly contract, so the interview asks whether both end together.
    if name in _LAST_DAYS and {type(source), type(record)} == {LinkageVersion, OutsourcingVersion}:
        return ()
    return (_OF_THE_PLAN | _OF_THE_PARTNER).get(name, (name,))
