"""Finds the linkages (電算結合) that are filed together with the contract for the same service."""

from collections.abc import Iterator, Sequence
from datetime import date

from registry.records.models import LinkageVersion, OutsourcingVersion, RecordVersion
from registry.records.sheets import sharing
from registry.records.sheets.kinds import kind_of


def linkages_beside(contract: RecordVersion, records: Sequence[RecordVersion]) -> list[LinkageVersion]:
    linkages = [other for other in records if isinstance(other, LinkageVersion)]
    return [linkage for linkage in linkages if sharing.are_of_one_service(linkage, contract)]


def may_end_a_linkage(contract: RecordVersion, records: Sequence[RecordVersion]) -> bool:
    """Return whether the contract has an end date while a system linkage (電算結合) for the same service has none."""
    has_end = kind_of(contract).period(contract)[1] is not None
    return has_end and any(linkage.linked_until.is_blank for linkage in linkages_beside(contract, records))


def outlasting_linkages(records: Sequence[RecordVersion]) -> Iterator[tuple[LinkageVersion, date]]:
    """Yield (linkage, contract's last day) for the system linkages with no end whose service's contract has one.

    A contract is skipped if it has no answers at all, or once the clerk has answered whether the two end together. That
    question is on the contract's page, which the clerk does not revisit if the linkage is added later.
    """
    for contract in records:
        if isinstance(contract, OutsourcingVersion) and contract.answers and not contract.answers.get("linkage_end"):
            last_day = contract.period_to.end
            for linkage in linkages_beside(contract, records):
                if last_day and linkage.linked_until.is_blank:
                    yield linkage, last_day
