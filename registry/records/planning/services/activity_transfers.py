"""Moves proposals and records along with an activity that is transferred (移管) to another department.

An open proposal that concerns only that activity is refiled under the new department. For all other rows, in any state,
`registry.activities.transfers.responsible_departments` computes the responsible department and
`_store_responsible_departments` stores it.
Their printed values do not change.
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
    current_owner_map,
    department_lineage_ids,
    owners_after_splits,
    owners_after_splits_by_activity,
    with_successors,
)
from registry.activities.transfers.splits import ACTION, REASON, follow_moved_work
from registry.records.models import Inquiry, OutOfPurposeUseVersion, Proposal, RecordVersion, RenewalBatch
from registry.records.models.renewals import OPEN, BatchStatus
from registry.records.sheets.kinds import KINDS
from registry.records.states import UNDECIDED, Status

# In these states nobody outside the department has seen the records, so their printed text may change.
_IN_THE_DEPARTMENT = (Status.DRAFT, Status.AWAITING_HEAD)
# The fields that a renewal batch (年度更新) passes on to the part of it that moves to a successor after a split.
_KEPT = ("fiscal_year", "status", "written_by_id", "return_reason", "late_reason")


def follow_transfer(
    transfer: ActivityTransfer, heirs: Mapping[int, int], write: WriteContext, **kwargs: object
) -> list[Proposal | RecordVersion]:
    """Handle `activity_moved`: update the responsible department of the activity's proposals and records.

    Return the rows updated from `heirs`. If the transfer was undone, `_give_back` runs first, and its changes are not
    listed.
    """
    if transfer.is_undone:
        _give_back(transfer, write)
    return list(_store_responsible_departments(transfer.activity_id, heirs, write))


def follow_split(activity: int, heirs: Mapping[int, int], write: WriteContext, **kwargs: object) -> None:
    """Handle `activity_split`: assign the activity's proposals and records to the split department's successor.

    The activity's answered lines in an open renewal batch (年度更新) move to a batch of that successor with the same
    status.
    """
    list(_store_responsible_departments(activity, heirs, write))
    batches = RenewalBatch.objects.filter(status__in=OPEN)
    for batch in batches.filter(department__in=heirs).exclude(department__valid_to=None).select_for_update(of=["self"]):
        marked = batch.lines.exclude(choice="")
        sheets = batch.sheet_lines.exclude(choice="")
        is_its_sheet = Q(outofpurposeuseversion__activity=activity) | Q(provisionversion__activity=activity)
        if not (going := [*marked.filter(record__activity=activity), *sheets.filter(is_its_sheet)]):
            continue
        same = {name: getattr(batch, name) for name in _KEPT} | {"department_id": heirs[batch.department_id]}
        own = batches.filter(**same).exclude(lines__record__activity=activity).first() or RenewalBatch(**same)
        _save_if_changed(own, "lock", own.lock + 1, write)
        for line in going:
            _save_if_changed(line, "batch_id", own.pk, write)
        batch.lock += 1
        batch.status = batch.status if marked.exists() or sheets.exists() else BatchStatus.WITHDRAWN
        batch.save_as(write.actor, action=write.action, reason=write.reason)


def reassign_after_activity_link(record: RecordVersion, actor: Actor) -> None:
    """After a record is linked to an activity, move it to the department that got the activity in a department split.

    If the actor belongs to the split's other successor, and so may have mistyped the activity's number, the move is
    left to the nightly job.
    """
    if record.activity_id and (owner := record.owner).valid_to:
        half = owners_after_splits(record.activity_id).get(owner.pk)
        if half and heir_for(actor, owner, timezone.localdate()).pk in (half, owner.pk):
            follow_moved_work(WriteContext(actor, ACTION, REASON), record.activity_id)
            record.refresh_from_db()


@transaction.atomic
def follow_past_transfers(*, actor: Actor, activities: Collection[int] | None = None) -> None:
    """Apply completed activity transfers to rows that missed them: migrated rows and those from earlier releases.

    `activities=None` means all transferred activities.
    """
    moved = set(ActivityTransfer.objects.completed().values_list("activity", flat=True))
    write = WriteContext(actor, "complete_activity_transfer", "移管した業務の所管課に合わせるため")
    for activity in sorted(moved if activities is None else moved.intersection(activities)):
        list(_store_responsible_departments(activity, current_owner_map(activity), write))


def _store_responsible_departments(
    activity: int, heirs: Mapping[int, int], write: WriteContext
) -> Iterator[Proposal | RecordVersion]:
    """Set the department now responsible on the activity's proposals and records, and yield the changed rows.

    `heirs` maps a former department's pk to that of the department responsible now.
    """
    # Proposals come first, because a reopened one is refiled under the new department.
    for proposal in _locked_proposals_of(activity):
        if activity in (named := {record.activity_id for record in proposal.records(_activity_only)}):
            heir = heirs.get(proposal.department_id) if len(named) == 1 else _common_successor(proposal, named)
            yield from _save_if_changed(proposal, "transferred_to_id", heir, write)
    for kind in KINDS.values():
        sheets = kind.model.objects.filter(activity=activity).select_related("proposal")
        for record in sheets.select_for_update(of=("self",)).order_by("pk"):
            yield from _save_if_changed(record, "transferred_to_id", heirs.get(record.proposal.department_id), write)
    # Skip drafts: one may name a future provider on purpose, and the transfer has already moved the drafts of its day.
    for use in _uses(activity, heirs.keys()).exclude(status__in=_IN_THE_DEPARTMENT):
        yield from _save_if_changed(use, "providing_department_id", heirs[use.providing_department_id], write)


def _activity_only(sheets: QuerySet) -> QuerySet:
    """Restrict the records' QuerySet to the columns needed to read their activity.

    A proposal is loaded once for each of its activities, and whole records are wide.
    """
    return sheets.select_related(None).select_related("replaces").only("activity", "position", "replaces__proposal")


def _common_successor(proposal: Proposal, activities: set[int | None]) -> int | None:
    """Return the pk of the department that got all of `activities` when the proposal's department was split.

    Returns None if no single department did.
    """
    heirs = owners_after_splits_by_activity([one for one in activities if one is not None])
    halves = {one.get(proposal.department_id) for one in heirs.values()}
    return halves.pop() if len(halves) == 1 else None


def _give_back(transfer: ActivityTransfer, write: WriteContext) -> None:
    """On undoing an activity's transfer, give the former department the rows that reached the new one since.

    These are the proposals and out-of-purpose uses that reached it after the transfer was entered, which the transfer's
    undo log does not cover. A proposal that also concerns another activity stays.
    """
    activity, takers = transfer.activity_id, with_successors(transfer.target)
    entered = transfer.entered_at
    givers = department_lineage_ids(transfer.source, timezone.localdate())
    filed = _locked_proposals_of(activity).filter(department__in=takers)
    rows = [(one, "department_id") for one in filed if not has_other_activity(one, activity, takers, transfer.on)]
    for row, column in [*rows, *((use, "providing_department_id") for use in _uses(activity, takers))]:
        trail = row.history.filter(history_date__lt=entered).order_by("history_id")
        if (before := trail.values_list(column, flat=True).last()) not in takers:
            _save_if_changed(row, column, before if before in givers else transfer.source_id, write)


def _locked_proposals_of(activity: int) -> QuerySet[Proposal]:
    """Return a locking QuerySet of the proposals, in any state, that have or had a record of the activity."""
    sheets = (kind.model.objects.filter(activity=activity).values("proposal") for kind in KINDS.values())
    return Proposal.objects.filter(reduce(or_, (Q(pk__in=rows) for rows in sheets))).select_for_update().order_by("pk")


def _uses(activity: int, departments: Collection[int]) -> QuerySet:
    """Return a locking QuerySet of the out-of-purpose uses, in any state, of the activity's data from `departments`."""
    rows = OutOfPurposeUseVersion.objects.filter(providing_activity=activity, providing_department__in=departments)
    return rows.select_for_update().order_by("pk")


def _save_if_changed(row: Any, column: str, value: int | None, write: WriteContext) -> list[Any]:
    """Set `column` to `value` and save the row if that changes it. Return `[row]` if it was saved, otherwise `[]`."""
    if getattr(row, column) == value:
        return []
    setattr(row, column, value)
    return [row.save_as(write.actor, action=write.action, reason=write.reason)]


def proposals_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the departments' undecided proposals that have a record of the activity."""
    sheets = (kind.model.objects.filter(activity=activity).exclude(status=Status.WITHDRAWN) for kind in KINDS.values())
    has_sheet = reduce(or_, (Q(pk__in=rows.values("proposal")) for rows in sheets))
    return Proposal.objects.filter(has_sheet, department__in=departments, status__in=UNDECIDED).order_by("pk")


def has_other_activity(proposal: Proposal, activity: int, departments: Collection[int], on: date) -> bool:
    """Return whether the proposal has a record that is not linked to `activity`."""
    return any(record.activity_id != activity for record in proposal.records())


def move_proposal(proposal: Proposal, transferring: Transferring) -> None:
    """Move the proposal to the transfer's target department, keeping its status.

    If it has not been submitted to the office yet, also update the department and the responsible person on its
    records, except those that only end another (終了).
    """
    target = transferring.target
    transferring.change(proposal, department_id=target.pk)
    for record in proposal.records():
        if proposal.status in _IN_THE_DEPARTMENT and not record.is_end:
            responsible = target.head_title or record.responsible
            transferring.change(record, department_name=target.sheet_name, responsible=responsible)


def records_of(model: Any, activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the departments' records of the activity that are in force on or after `on`, or are still undecided.

    Versions that only end a record (終了) are left out.
    """
    rows = model.objects.alias(holder=Coalesce("transferred_to", "proposal__department"))
    rows = rows.filter(_lasting(on), activity=activity, holder__in=departments, ends_on=None)
    return rows.select_related("proposal").order_by("pk")


def move_record(record: RecordVersion, transferring: Transferring) -> None:
    """Make the department that takes over an activity responsible for the record, by setting `transferred_to`.

    The field is cleared instead if that department filed the record itself.
    """
    target = transferring.target.pk
    transferring.change(record, transferred_to_id=None if record.proposal.department_id == target else target)


def uses_provided_by(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the out-of-purpose uses of the activity's data that `departments` provide.

    Only uses that are in force on or after `on`, or are still undecided, are included.
    """
    rows = OutOfPurposeUseVersion.objects.filter(providing_activity=activity, providing_department__in=departments)
    return rows.filter(_lasting(on)).order_by("pk")


def move_provision(use: OutOfPurposeUseVersion, transferring: Transferring) -> None:
    """Make the department that takes over an activity the data provider of an out-of-purpose use (目的外利用).

    A record that was already submitted keeps the provider's name that it prints.
    """
    target = transferring.target
    is_open = use.status in _IN_THE_DEPARTMENT and not use.is_end
    name = {"providing_department_name": target.sheet_name} if is_open else {}
    transferring.change(use, providing_department_id=target.pk, **name)


def inquiries_about(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the inquiries (照会) sent to `departments` about proposals to use the activity's data for another purpose.

    Closed inquiries are included, because they may be reopened.
    """
    uses = OutOfPurposeUseVersion.objects.filter(providing_activity=activity)
    return Inquiry.objects.filter(provider__in=departments, proposal__in=uses.values("proposal")).order_by("pk")


def provides_another(inquiry: Inquiry, activity: int, departments: Collection[int], on: date) -> bool:
    """Return whether the inquiry's proposal also uses data that `departments` provide from a different activity.

    Withdrawn uses do not count.
    """
    uses = OutOfPurposeUseVersion.objects.filter(proposal=inquiry.proposal_id, providing_department__in=departments)
    return bool(uses.exclude(providing_activity=activity).exclude(status=Status.WITHDRAWN).exists())


def move_inquiry(inquiry: Inquiry, transferring: Transferring) -> None:
    """Redirect an inquiry about using an activity's data to the department that takes the activity over."""
    transferring.change(inquiry, provider_id=transferring.target.pk)


def _lasting(on: date) -> Q:
    has_days = Q(valid_from__isnull=False) & (Q(valid_to=None) | Q(valid_to__gt=on))
    return has_days | Q(valid_from=None, status__in=UNDECIDED)
