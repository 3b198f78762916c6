"""Finds the linkage (電算結合) that is renewed or ended with each contract in the yearly renewal (年度更新)."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from registry.records.linked_contracts.sheets import are_of_one_service, is_active_pair
from registry.records.models import EndingAnswer, Linkage, LinkageVersion, OutsourcingVersion, PeriodEnd
from registry.records.models.renewals import has_change_or_end


@dataclass
class Linkages:
    """The system linkages (電算結合) found for outsourcing contracts, keyed by the contract version's pk.

    Those in `offered` can be renewed or ended with the contract. Those in `separate` have the contract's activity and
    partner, but may belong to another contract.
    """

    offered: dict[int, LinkageVersion] = field(default_factory=dict)
    separate: dict[int, list[LinkageVersion]] = field(default_factory=dict)


def linkages_of(last_days: Mapping[OutsourcingVersion, date]) -> Linkages:
    """Return, for each contract, the system linkages (電算結合) for the same service in force on its last day.

    Those with a change or an end filed, or confirmed to end, are left out. A linkage that was imported or filed
    separately has no link to a contract yet. It is offered for renewal with the contract if neither of the two has
    another match.
    """
    found = Linkages()
    rows = list(_candidate_linkages(list(last_days)))
    for contract, day in last_days.items():
        for linkage in rows:
            paired_with = linkage.linkage.contract_id
            is_own = paired_with == contract.outsourcing_id
            fits = is_own or (paired_with is None and are_of_one_service(contract, linkage))
            if not (fits and linkage.in_force(day) and is_active_pair(contract, linkage, day)):
                continue
            if is_own:
                found.offered[contract.pk] = linkage
            else:
                found.separate.setdefault(contract.pk, []).append(linkage)
    matches = Counter(linkage.linkage_id for linkages in found.separate.values() for linkage in linkages)
    taken = Linkage.objects.filter(contract__versions__in=list(found.separate))
    for pk in found.separate.keys() - set(taken.values_list("contract__versions", flat=True)):
        first, *others = found.separate[pk]
        if not others and matches[first.linkage_id] == 1:
            found.offered[pk] = first
            del found.separate[pk]
    return found


def _candidate_linkages(contracts: list[OutsourcingVersion]) -> QuerySet[LinkageVersion]:
    """Return the system linkages (電算結合) that may be for the same services as the contracts.

    One is left out if a change or an end was filed for it, or if its department answered that it will end.
    """
    answers = PeriodEnd.objects.filter(linkageversion=OuterRef("pk"), until=OuterRef("valid_to"))
    of_activities = Q(activity__in={contract.activity_id for contract in contracts})
    of_activities |= Q(activity_name__in={contract.activity_name for contract in contracts})
    is_paired = Q(linkage__contract__in=[contract.outsourcing_id for contract in contracts])
    return LinkageVersion.objects.filter(
        ~has_change_or_end(LinkageVersion),
        ~Exists(answers.filter(answer=EndingAnswer.ENDS)),
        is_paired | Q(of_activities, linkage__contract=None),
        valid_from__isnull=False,
        is_superseded=False,
    ).select_related("linkage", "proposal__department", "transferred_to")
