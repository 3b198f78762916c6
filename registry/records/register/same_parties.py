"""Decides which records of the same activity and the same other party may be in force side by side."""

from django.db.models import Q

from registry.records.models import LinkageVersion, RecordVersion
from registry.records.sheets.kinds import kind_of


def known_to_differ(record: RecordVersion) -> Q:
    """Return a filter for the records with the same parties that `record` need not explain its difference from.

    These have stated the difference themselves, either after `record` was drafted or while it was in force. A linkage
    that is in force is also distinguished by the contract that it is paired with.
    """
    identity = f"{kind_of(record).identity}_id"
    has_explained = ~Q(distinction="")
    if not (record.is_change or record.valid_from):
        return has_explained & Q(**{f"{identity}__gt": getattr(record, identity)})
    if isinstance(record, LinkageVersion):
        return has_explained | ~Q(linkage__contract=record.linkage.contract_id)
    return has_explained
