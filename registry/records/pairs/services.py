"""Makes the pairs: of the sheets that are filed together."""

from collections.abc import Sequence

from django.db import transaction

from nerima_core.history.writing import Actor
from registry.records.models import Linkage, LinkageVersion, OutsourcingVersion, Proposal, RecordVersion
from registry.records.pairs.sheets import have_one_partner
from registry.records.states import SETTLED, WAITING

UPGRADE = "pair_records"


def pair_sheets(records: Sequence[RecordVersion], *, actor: Actor, action: str) -> None:
    """Pair the sheets of one filing that have the same partner and 業務. A link for two contracts has no pair."""
    sheets = [record for record in records if not record.is_end]
    contracts = [sheet for sheet in sheets if isinstance(sheet, OutsourcingVersion)]
    for linkage in sheets:
        if not isinstance(linkage, LinkageVersion):
            continue
        served = [contract for contract in contracts if _are_of_one_service(contract, linkage)]
        if len(served) != 1 or Linkage.objects.filter(contract=served[0].outsourcing_id).exists():
            continue
        identity = Linkage.objects.get(pk=linkage.linkage_id)
        if identity.contract_id is None:
            identity.store_as(actor, action=action, contract_id=served[0].outsourcing_id)


def _are_of_one_service(contract: OutsourcingVersion, linkage: LinkageVersion) -> bool:
    if contract.activity_id and linkage.activity_id:
        has_one_activity = contract.activity_id == linkage.activity_id
    else:
        has_one_activity = contract.activity_name == linkage.activity_name
    return has_one_activity and have_one_partner(contract, linkage)


@transaction.atomic
def pair_past_filings(*, actor: Actor) -> None:
    """Pair what releases up to 1.0.0 accepted together, the newest filing first."""
    accepted = [*WAITING, *SETTLED]
    unpaired = LinkageVersion.objects.filter(status__in=accepted, linkage__contract=None)
    contracts = OutsourcingVersion.objects.filter(status__in=accepted, outsourcing__paired_linkage=None)
    filings = Proposal.objects.filter(pk__in=unpaired.values("proposal")).filter(pk__in=contracts.values("proposal"))
    for proposal in filings.order_by("-pk"):
        sheets = [record for record in proposal.records() if record.status in accepted]
        pair_sheets(sheets, actor=actor, action=UPGRADE)
