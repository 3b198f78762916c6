"""Which 課 answers for what was filed under an activity: computed from its transfers and the organization."""

from collections.abc import Collection, Sequence
from datetime import date

from django.utils import timezone

from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import split_by, successors_on, with_predecessors
from nerima_core.organization.models.walking import reached
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.filing.states import ActivityStatus


def heirs(transfers: Sequence[ActivityTransfer]) -> dict[int, int]:
    """For each department that has given the activity away, the one that has it now; by primary keys.

    `transfers` are its completed ones, oldest first. A department that never had the activity is not among the keys,
    so it keeps what it has filed.
    """
    if not transfers:
        return {}
    target = transfers[-1].target
    givers = {pk for one in transfers for pk in line_of(one.source, one.completed_on or one.on)}
    return dict.fromkeys(givers - with_successors(target), target.pk)


def heirs_of(activity: int) -> dict[int, int]:
    """`heirs` as the stored transfers and splits have it; two queries where nothing ever moved."""
    moved, split = heirs(list(ActivityTransfer.objects.completed().filter(activity=activity))), split_heirs(activity)
    return {giver: split.get(heir, heir) for giver, heir in moved.items()} | split


def split_heirs(activity: int) -> dict[int, int]:
    """For each split department and its predecessors, the half that has the activity today, or had it last."""
    return split_heirs_of_each([activity])[activity]


def split_heirs_of_each(activities: Collection[int]) -> dict[int, dict[int, int]]:
    """`split_heirs` by activity; two queries for all of them."""
    split, ties = split_by(today := timezone.localdate())
    found: dict[int, dict[int, int]] = {activity: {} for activity in activities}
    if not split:
        return found
    begun = ActivityVersion.objects.filter(activity__in=found, status=ActivityStatus.REGISTERED, valid_from__lte=today)
    halves = dict(begun.order_by("valid_from").values_list("activity", "department"))  # the latest stays
    back = [(after, before) for before, after in ties]
    for activity, half in halves.items():
        found[activity] = dict.fromkeys(reached((reached([half], back) - {half}) & split, back) - {half}, half)
    return found


def line_of(department: Department, day: date) -> set[int]:
    """The department under all the names that it has had by `day`."""
    return with_predecessors([department.pk, *(one.pk for one in successors_on(department, day))], day=day)


def with_successors(department: Department) -> set[int]:
    """The department, and those that do its work today."""
    return {department.pk, *(one.pk for one in successors_on(department, timezone.localdate()))}
