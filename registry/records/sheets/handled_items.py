"""Converts between a contractor's data items and a linkage's: the contractor handles both those sent and received."""

from collections.abc import Iterable

from nerima_core.common.text import name_key
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.review.checks.items import Item, missing, read_items, received_items, split_items


def with_received(items: str, linkage: LinkageVersion) -> str:
    """Return a contractor's list of data items, adding any missing ones that a system linkage (電算結合) only receives.

    They go on a new line. An empty list stays empty, and nothing is added if the linkage lists no sent items.
    """
    lacking = missing(_only_received(linkage), read_items(items).all)
    if not items or not lacking:
        return items
    return f"{items}\n{_joined(lacking)}"


def without_received(items: str, linkage: LinkageVersion) -> str:
    """Return a contractor's list of data items without those that a system linkage (電算結合) only receives.

    Nothing is removed if the linkage lists no sent items.
    """
    received = _only_received(linkage)
    lines = []
    for line in items.split("\n"):
        listed = split_items(line)
        sent = missing(listed, received)
        if sent == listed:
            lines.append(line)
        elif sent:
            lines.append(_joined(sent))
    return "\n".join(lines).removesuffix("\r")


def all_items(records: Iterable[RecordVersion]) -> str:
    """Return one list of the data items on `records`, in which each item is named once."""
    found: dict[str, Item] = {}
    for record in records:
        if isinstance(record, LinkageVersion):
            items = read_items(record.provided_items).all + received_items(record.provided_items, record.received_items)
        else:
            items = read_items(getattr(record, "items", "")).all
        for item in items:
            found.setdefault(name_key(item.text), item)
    return _joined(list(found.values()))


def _only_received(linkage: LinkageVersion) -> list[Item]:
    if not linkage.provided_items:
        return []
    received = received_items(linkage.provided_items, linkage.received_items)
    return missing(received, read_items(linkage.provided_items).all)


def _joined(items: list[Item]) -> str:
    return "、".join(item.text for item in items)
