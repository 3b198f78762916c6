"""The 電算結合 that a line of the 年度更新 takes with its contract."""

from collections.abc import Mapping
from datetime import date

from django.db.models import Exists, F, OuterRef, Q

from registry.records.models import EndingAnswer, LinkageVersion, OutsourcingVersion, PeriodEnd
from registry.records.models.renewals import is_followed
from registry.records.pairs.sheets import go_together


def linkages_of(last_days: Mapping[OutsourcingVersion, date]) -> dict[int, LinkageVersion]:
    """Return, by the contract's key, the links that last until its last day and whose own future is still open."""
    contracts = {contract.outsourcing_id: contract for contract in last_days}
    answers = PeriodEnd.objects.filter(linkageversion=OuterRef("pk"), until=OuterRef("valid_to"))
    rows = LinkageVersion.objects.filter(
        ~is_followed(LinkageVersion),
        ~Exists(answers.filter(answer=EndingAnswer.ENDS)),
        Q(linkage__contract__in=contracts, valid_from__isnull=False, is_superseded=False),
    )
    found: dict[int, LinkageVersion] = {}
    for linkage in rows.select_related("proposal__department", "transferred_to").annotate(of=F("linkage__contract")):
        contract = contracts[linkage.of]
        if linkage.in_force(last_days[contract]) and go_together(contract, linkage, last_days[contract]):
            found[contract.pk] = linkage
    return found
