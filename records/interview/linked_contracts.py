"""A 電算結合 that is filed with the contract for the same service."""

from collections.abc import Sequence

from records.models import LinkageVersion, RecordVersion
from records.sheets import sharing
from records.sheets.kinds import kind_of


def linkages_beside(contract: RecordVersion, records: Sequence[RecordVersion]) -> list[LinkageVersion]:
    linkages = [other for other in records if isinstance(other, LinkageVersion)]
    return [linkage for linkage in linkages if sharing.are_of_one_service(linkage, contract)]


def may_end_a_linkage(contract: RecordVersion, records: Sequence[RecordVersion]) -> bool:
    """Return whether the contract has a last day that its linkage lacks."""
    has_end = kind_of(contract).period(contract)[1] is not None
    return has_end and any(linkage.linked_until.is_blank for linkage in linkages_beside(contract, records))
