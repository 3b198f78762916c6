"""Finds proposals and records that were cancelled after the council had heard them, with when and why."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Exists, Min, OuterRef, Q, QuerySet
from django.utils import timezone

from councils.models import AgendaItem, BlockKind, Result
from registry.records.models import Proposal
from registry.records.sheets.kinds import KINDS, sheet_name
from registry.records.states import Status

MATTER_KIND = "called-off"
_HEARD_AND_CALLED_OFF = Q(is_called_off=True, status__in=[Status.DECIDED, Status.REPORTED])


@dataclass(frozen=True)
class Cancellation:
    at: datetime
    subject: str
    reason: str

    @property
    def day(self) -> date:
        return timezone.localdate(self.at)


def proposals() -> QuerySet[Proposal]:
    """Return the proposals with a record cancelled after the council heard it, or withdrawn while deferred.

    A withdrawal counts only if a consultation on the whole proposal was deferred (継続審議) and the proposal has no
    agenda item other than deferred ones.
    """
    items = AgendaItem.objects.filter(is_removed=False, proposal__status=Status.WITHDRAWN)
    deferred = Q(outcome__result=Result.CONTINUED, outcome__is_undone=False)
    condition = Q(pk__in=items.filter(deferred, block__kind=BlockKind.CONSULTATION, point="").values("proposal"))
    # If the proposal is on an agenda again, the council learns of the withdrawal from that item's result.
    condition &= ~Q(pk__in=items.exclude(deferred).values("proposal"))
    for kind in KINDS.values():
        condition |= Q(pk__in=kind.model.objects.filter(_HEARD_AND_CALLED_OFF).values("proposal"))
    return Proposal.objects.filter(condition)


def cancellations_by_proposal(keys: Collection[int], at: datetime | None = None) -> dict[int, list[Cancellation]]:
    """Return a dict from proposal pk to its cancellations, currently or as of the moment `at`.

    It takes one query for the proposals and one for each kind of record.
    """
    written = Q(history_date__lte=at) if at else Q()
    found = defaultdict(list)
    for entry in _state_start_entries(Proposal.history.filter(written, id__in=keys), Q(status=Status.WITHDRAWN)):
        found[entry.id].append(
            Cancellation(entry.history_date, "継続審議となっていた案件", entry.history_change_reason)
        )
    for kind in KINDS.values():
        for entry in _state_start_entries(kind.model.history.filter(written, proposal__in=keys), _HEARD_AND_CALLED_OFF):
            sheet = entry.instance
            subject = f"{sheet_name(sheet)}の{sheet.event}"
            found[entry.proposal_id].append(Cancellation(entry.history_date, subject, entry.history_change_reason))
    return found


def was_undone(item: AgendaItem) -> bool:
    """Return whether the agenda item reports a cancellation that has been undone since it was put on the agenda."""
    if item.matter_kind != MATTER_KIND or item.matter_row is None:
        return False
    key = item.matter_row
    reported = cancellations_by_proposal([key], at=item.history.earliest("history_id").history_date)[key]
    standing = cancellations_by_proposal([key])[key]
    return not standing or not set(reported) <= set(standing)


def _state_start_entries(trail: QuerySet, state: Q) -> QuerySet:
    """Return, for each row currently in `state`, the history entry since which it has been in that state without a
    break.
    """
    left_again = trail.filter(~state, id=OuterRef("id"), history_id__gt=OuterRef("history_id"))
    lasting = trail.filter(state, ~Exists(left_again)).order_by()
    return trail.filter(history_id__in=lasting.values("id").annotate(first=Min("history_id")).values("first"))
