"""How proposals and records go with a business that is transferred.

An open proposal of that business alone is filed under the new department. For all other rows, in whatever state,
`registry.transfers.responsible_departments` computes who answers, and `_follow` stores that answer; what they print
stays.
"""

from collections.abc import Collection, Iterator, Mapping
from datetime import date
from functools import reduce
from operator import or_
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils import timezone

from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models.departments import heir_for
from nerima_core.organization.reassignment import Transferring
from registry.activities.models import ActivityTransfer
from registry.activities.transfers.responsible_departments import (
    heirs_of,
    line_of,
    split_heirs,
    split_heirs_of_each,
    with_successors,
)
from registry.activities.transfers.splits import ACTION, REASON, follow_moved_work
from registry.records.models import Inquiry, OutOfPurposeUseVersion, Proposal, RecordVersion, RenewalBatch
from registry.records.models.renewals import OPEN, BatchStatus
from registry.records.sheets.kinds import KINDS
from registry.records.states import UNDECIDED, Status

# Nobody outside the department has seen the sheets yet, so their words may change.
_IN_THE_DEPARTMENT = (Status.DRAFT, Status.AWAITING_HEAD)
# What the part of a 年度更新 that goes to a half keeps of the whole.
_KEPT = ("fiscal_year", "status", "written_by_id", "return_reason", "late_reason")


def follow_transfer(
    transfer: ActivityTransfer, heirs: Mapping[int, int], write: WriteContext, **kwargs: object
) -> list[Proposal | RecordVersion]:
    """Receives `activity_moved`."""
    if transfer.is_undone:
        _give_back(transfer, write)
    return list(_follow(transfer.activity_id, heirs, write))


def follow_split(activity: int, heirs: Mapping[int, int], write: WriteContext, **kwargs: object) -> None:
    """Receives `activity_split`. Its lines of an open 年度更新 go into one of the half's, in the same state."""
    list(_follow(activity, heirs, write))
    batches = RenewalBatch.objects.filter(status__in=OPEN)
    for batch in batches.filter(department__in=heirs).exclude(department__valid_to=None).select_for_update(of=["self"]):
        marked = batch.lines.exclude(choice="")
        if not (going := list(marked.filter(record__activity=activity))):
            continue
        same = {name: getattr(batch, name) for name in _KEPT} | {"department_id": heirs[batch.department_id]}
        own = batches.filter(**same).exclude(lines__record__activity=activity).first() or RenewalBatch(**same)
        _store(own, "lock", own.lock + 1, write)
        for line in going:
            _store(line, "batch_id", own.pk, write)
        batch.lock += 1
        batch.status = batch.status if marked.exists() else BatchStatus.WITHDRAWN
        batch.save_as(write.actor, action=write.action, reason=write.reason)


def follow_link(record: RecordVersion, actor: Actor) -> None:
    """A sheet that a split left to both halves goes to the one that has the business that it now names.

    Not from under the hands of the other half, who may have mistyped the number: then it goes at night.
    """
    if record.activity_id and (owner := record.owner).valid_to:
        half = split_heirs(record.activity_id).get(owner.pk)
        if half and heir_for(actor, owner, timezone.localdate()).pk in (half, owner.pk):
            follow_moved_work(WriteContext(actor, ACTION, REASON), record.activity_id)
            record.refresh_from_db()


@transaction.atomic
def follow_past_transfers(*, actor: Actor, activities: Collection[int] | None = None) -> None:
    """For rows that no transfer has seen: migrated ones, and those of earlier releases. None: of all businesses."""
    moved = set(ActivityTransfer.objects.completed().values_list("activity", flat=True))
    write = WriteContext(actor, "complete_activity_transfer", "移管した業務の所管課に合わせるため")
    for activity in sorted(moved if activities is None else moved.intersection(activities)):
        list(_follow(activity, heirs_of(activity), write))


def _follow(activity: int, heirs: Mapping[int, int], write: WriteContext) -> Iterator[Proposal | RecordVersion]:
    """Yields the rows that were not yet where `heirs` says."""
    for proposal in _naming(activity):  # first, because one that is open again is filed anew
        if activity in (named := {record.activity_id for record in proposal.records(_activity_only)}):
            heir = heirs.get(proposal.department_id) if len(named) == 1 else _common_half(proposal, named)
            yield from _store(proposal, "transferred_to_id", heir, write)
    for kind in KINDS.values():
        sheets = kind.model.objects.filter(activity=activity).select_related("proposal")
        for record in sheets.select_for_update(of=("self",)).order_by("pk"):
            yield from _store(record, "transferred_to_id", heirs.get(record.proposal.department_id), write)
    # A draft may name a coming provider on purpose; the transfer itself has moved the drafts of its day.
    for use in _uses(activity, heirs.keys()).exclude(status__in=_IN_THE_DEPARTMENT):
        yield from _store(use, "providing_department_id", heirs[use.providing_department_id], write)


def _activity_only(sheets: QuerySet) -> QuerySet:
    """A proposal is read once for each of its activities, and whole sheets are wide."""
    return sheets.select_related(None).select_related("replaces").only("activity", "position", "replaces__proposal")


def _common_half(proposal: Proposal, activities: set[int | None]) -> int | None:
    """After a split, the half that has all of its activities."""
    heirs = split_heirs_of_each([one for one in activities if one is not None])
    halves = {one.get(proposal.department_id) for one in heirs.values()}
    return halves.pop() if len(halves) == 1 else None


def _give_back(transfer: ActivityTransfer, write: WriteContext) -> None:
    """What has come to the new department since the transfer was entered, and is in no undo log."""
    activity, takers = transfer.activity_id, with_successors(transfer.target)
    entered = transfer.entered_at
    givers = line_of(transfer.source, timezone.localdate())
    filed = _naming(activity).filter(department__in=takers)
    rows = [(one, "department_id") for one in filed if not carries_another(one, activity, takers, transfer.on)]
    for row, column in [*rows, *((use, "providing_department_id") for use in _uses(activity, takers))]:
        trail = row.history.filter(history_date__lt=entered).order_by("history_id")
        if (before := trail.values_list(column, flat=True).last()) not in takers:
            _store(row, column, before if before in givers else transfer.source_id, write)


def _naming(activity: int) -> QuerySet[Proposal]:
    """Locked: the proposals in any state that have or had a sheet of the business."""
    sheets = (kind.model.objects.filter(activity=activity).values("proposal") for kind in KINDS.values())
    return Proposal.objects.filter(reduce(or_, (Q(pk__in=rows) for rows in sheets))).select_for_update().order_by("pk")


def _uses(activity: int, departments: Collection[int]) -> QuerySet:
    """Locked: the uses in any state of the business's information that `departments` provide."""
    rows = OutOfPurposeUseVersion.objects.filter(providing_activity=activity, providing_department__in=departments)
    return rows.select_for_update().order_by("pk")


def _store(row: Any, column: str, value: int | None, write: WriteContext) -> list[Any]:
    """The row, if it had to be written."""
    if getattr(row, column) == value:
        return []
    setattr(row, column, value)
    return [row.save_as(write.actor, action=write.action, reason=write.reason)]


def proposals_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The open proposals with a sheet of the business."""
    sheets = (kind.model.objects.filter(activity=activity).exclude(status=Status.WITHDRAWN) for kind in KINDS.values())
    has_sheet = reduce(or_, (Q(pk__in=rows.values("proposal")) for rows in sheets))
    return Proposal.objects.filter(has_sheet, department__in=departments, status__in=UNDECIDED).order_by("pk")


def carries_another(proposal: Proposal, activity: int, departments: Collection[int], on: date) -> bool:
    """Whether it has a sheet of another business, too."""
    return any(record.activity_id != activity for record in proposal.records())


def move_proposal(proposal: Proposal, transferring: Transferring) -> None:
    """It goes on in the state that it has."""
    target = transferring.target
    transferring.change(proposal, department_id=target.pk)
    for record in proposal.records():
        if proposal.status in _IN_THE_DEPARTMENT and not record.is_end:
            responsible = target.head_title or record.responsible
            transferring.change(record, department_name=target.sheet_name, responsible=responsible)


def records_of(model: Any, activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The departments' records of the business that are in force on `on` or later, or may yet be."""
    rows = model.objects.alias(holder=Coalesce("transferred_to", "proposal__department"))
    rows = rows.filter(_lasting(on), activity=activity, holder__in=departments, ends_on=None)
    return rows.select_related("proposal").order_by("pk")


def move_record(record: RecordVersion, transferring: Transferring) -> None:
    """A record that returns to the department that filed it needs no mark."""
    target = transferring.target.pk
    transferring.change(record, transferred_to_id=None if record.proposal.department_id == target else target)


def uses_provided_by(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The uses of the business's information that are in force on `on` or later, or may yet be."""
    rows = OutOfPurposeUseVersion.objects.filter(providing_activity=activity, providing_department__in=departments)
    return rows.filter(_lasting(on)).order_by("pk")


def move_provision(use: OutOfPurposeUseVersion, transferring: Transferring) -> None:
    """The new department answers as the provider; a sheet that has left its department keeps the printed name."""
    target = transferring.target
    is_open = use.status in _IN_THE_DEPARTMENT and not use.is_end
    name = {"providing_department_name": target.sheet_name} if is_open else {}
    transferring.change(use, providing_department_id=target.pk, **name)


def inquiries_about(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The 照会 with the provider in proposals that use the business's information; a closed one may be reopened."""
    uses = OutOfPurposeUseVersion.objects.filter(providing_activity=activity)
    return Inquiry.objects.filter(provider__in=departments, proposal__in=uses.values("proposal")).order_by("pk")


def provides_another(inquiry: Inquiry, activity: int, departments: Collection[int], on: date) -> bool:
    """Whether the department still provides for another sheet of the proposal."""
    uses = OutOfPurposeUseVersion.objects.filter(proposal=inquiry.proposal_id, providing_department__in=departments)
    return bool(uses.exclude(providing_activity=activity).exclude(status=Status.WITHDRAWN).exists())


def move_inquiry(inquiry: Inquiry, transferring: Transferring) -> None:
    """The new provider continues the thread."""
    transferring.change(inquiry, provider_id=transferring.target.pk)


def _lasting(on: date) -> Q:
    has_days = Q(valid_from__isnull=False) & (Q(valid_to=None) | Q(valid_to__gt=on))
    return has_days | Q(valid_from=None, status__in=UNDECIDED)
