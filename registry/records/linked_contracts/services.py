"""Services that pair a contract with a linkage when they are filed or renewed together."""

from collections.abc import Sequence
from datetime import date

from django.db import transaction
from django.db.models import Q

from nerima_core.history.write_context import Actor
from registry.records.linked_contracts.sheets import are_of_one_service
from registry.records.models import Linkage, LinkageVersion, OutsourcingVersion, Proposal, RecordVersion
from registry.records.sheets.kinds import LINKAGE
from registry.records.states import SETTLED, WAITING, Status

UPGRADE = "pair_records"
_ACCEPTED = (*WAITING, *SETTLED)


def pair_sheets(records: Sequence[RecordVersion], *, actor: Actor, action: str) -> None:
    """Pair the computer links (電算結合) in `records` with the contract there that has the same partner and activity.

    A link that matches two contracts is not paired, nor are ends (終了). See `pair` for existing pairs.
    """
    sheets = [record for record in records if not record.is_end]
    contracts = [sheet for sheet in sheets if isinstance(sheet, OutsourcingVersion)]
    for linkage in sheets:
        if not isinstance(linkage, LinkageVersion):
            continue
        served = [contract for contract in contracts if are_of_one_service(contract, linkage)]
        if len(served) == 1:
            pair(served[0], linkage, actor=actor, action=action)


def pair(contract: OutsourcingVersion, linkage: LinkageVersion, *, actor: Actor, action: str) -> None:
    """Record that a computer link (電算結合) and an outsourcing contract belong to the same service.

    Nothing is done if the link is already paired or superseded. The contract's existing link is replaced only if it was
    abandoned or ends before the new one begins.
    """
    identity = Linkage.objects.get(pk=linkage.linkage_id)
    if identity.contract_id is not None or linkage.is_superseded:
        return
    if former := Linkage.objects.filter(contract=contract.outsourcing_id).first():
        first_day = linkage.valid_from or LINKAGE.period(linkage)[0] or date.min
        standing = former.versions.filter(status__in=_ACCEPTED, ends_on=None, is_superseded=False)
        if standing.filter(Q(valid_to=None) | Q(valid_to__gt=first_day)).exists():
            return
        former.store_as(actor, action=action, contract_id=None)
    identity.store_as(actor, action=action, contract_id=contract.outsourcing_id)


def unpair_sheets(proposal: Proposal, actor: Actor, action: str, reason: str, **kwargs: object) -> None:
    """Undo the pairing that the proposal's acceptance made. Receives the `acceptance_undone` signal."""
    submitted = proposal.history.filter(status=Status.SUBMITTED).exclude(action=action).order_by("-history_id").first()
    if submitted is None:  # it was filed and accepted in one step
        return
    paired = Linkage.objects.filter(versions__proposal=proposal, contract__versions__proposal=proposal).distinct()
    for identity in paired:
        contract = identity.contract_id
        writes = Linkage.history.filter(action="accept_proposal", history_date__gte=submitted.history_date)
        if writes.filter(id=identity.pk, contract=contract).exists():
            identity.store_as(actor, action=action, reason=reason, contract_id=None)
            had_it = Linkage.history.filter(contract=contract).values("id")
            former = writes.filter(id__in=had_it, contract=None).values("id")
            if replaced := Linkage.objects.filter(pk__in=former, contract=None).first():
                replaced.store_as(actor, action=action, reason=reason, contract_id=contract)


@transaction.atomic
def pair_past_filings(*, actor: Actor) -> None:
    """Pair the contracts and linkages that releases up to 1.0.0 accepted in one proposal, newest proposal first."""
    unpaired = LinkageVersion.objects.filter(status__in=_ACCEPTED, linkage__contract=None)
    contracts = OutsourcingVersion.objects.filter(status__in=_ACCEPTED, outsourcing__paired_linkage=None)
    filings = Proposal.objects.filter(pk__in=unpaired.values("proposal")).filter(pk__in=contracts.values("proposal"))
    for proposal in filings.order_by("-pk"):
        sheets = [record for record in proposal.records() if record.status in _ACCEPTED]
        pair_sheets(sheets, actor=actor, action=UPGRADE)
