"""Works out which section is responsible for what was filed under an activity, after transfers and splits."""

from collections.abc import Collection, Sequence
from datetime import date

from django.utils import timezone

from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import split_by, successors_on, with_predecessors
from nerima_core.organization.models.walking import reached
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.filing.states import FilingStatus


def owners_after_transfers(transfers: Sequence[ActivityTransfer]) -> dict[int, int]:
    """Return a dict from the ID of each department that has transferred the activity to that of its current owner.

    `transfers` are the activity's completed transfers, oldest first. The keys include those departments' predecessors
    and successors, but not the current owner or its successors. Any other department keeps what it has filed.
    """
    if not transfers:
        return {}
    target = transfers[-1].target
    givers = {pk for one in transfers for pk in department_lineage_ids(one.source, one.completed_on or one.on)}
    return dict.fromkeys(givers - with_successors(target), target.pk)


def current_owner_map(activity: int) -> dict[int, int]:
    """Return a dict from the ID of each former department of the activity to that of its current one.

    Both the stored transfers and department splits count. Takes two queries if nothing ever moved.
    """
    moved = owners_after_transfers(list(ActivityTransfer.objects.completed().filter(activity=activity)))
    split = owners_after_splits(activity)
    return {giver: split.get(heir, heir) for giver, heir in moved.items()} | split


def owners_after_splits(activity: int) -> dict[int, int]:
    """Return a dict from each split predecessor of the activity's department, and their predecessors, to that
    department.

    That is the department that has the activity today, or had it last. Keys and values are department IDs.
    """
    return owners_after_splits_by_activity([activity])[activity]


def owners_after_splits_by_activity(activities: Collection[int]) -> dict[int, dict[int, int]]:
    """Return, for each activity, a dict from its department's split predecessors, and theirs, to that department.

    Takes at most two queries.
    """
    split, ties = split_by(today := timezone.localdate())
    found: dict[int, dict[int, int]] = {activity: {} for activity in activities}
    if not split:
        return found
    begun = ActivityVersion.objects.filter(activity__in=found, status=FilingStatus.REGISTERED, valid_from__lte=today)
    halves = dict(begun.order_by("valid_from").values_list("activity", "department"))  # the latest version wins
    back = [(after, before) for before, after in ties]
    for activity, half in halves.items():
        found[activity] = dict.fromkeys(reached((reached([half], back) - {half}) & split, back) - {half}, half)
    return found


def department_lineage_ids(department: Department, day: date) -> set[int]:
    """Return the IDs of the department, its successors on `day`, and all their predecessors up to `day`."""
    return with_predecessors([department.pk, *(one.pk for one in successors_on(department, day))], day=day)


def with_successors(department: Department) -> set[int]:
    """Return the IDs of the department and of the successors that do its work today."""
    return {department.pk, *(one.pk for one in successors_on(department, timezone.localdate()))}
