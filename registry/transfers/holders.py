"""Which 課 answers for what was filed under an activity: computed from its transfers and the organization."""

from collections.abc import Sequence
from datetime import date

from django.utils import timezone

from organization.models import Department
from organization.models.departments import successors_on, with_predecessors
from registry.models import ActivityTransfer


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
    """`heirs` as the stored transfers have it; one query for an activity that never moved."""
    return heirs(list(ActivityTransfer.objects.completed().filter(activity=activity)))


def line_of(department: Department, day: date) -> set[int]:
    """The department under all the names that it has had by `day`."""
    return with_predecessors([department.pk, *(one.pk for one in successors_on(department, day))], day=day)


def with_successors(department: Department) -> set[int]:
    """The department, and those that do its work today."""
    return {department.pk, *(one.pk for one in successors_on(department, timezone.localdate()))}
