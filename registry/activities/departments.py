"""Keeps the department of an activity's versions in line with reorganizations and transfers."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.activities.moving import move_activity
from registry.filing.states import FilingStatus


def current_and_future_versions(activity: int, day: date) -> QuerySet[ActivityVersion]:
    """Return the activity's registered versions that are in force on `day` or later, oldest first."""
    rows = ActivityVersion.objects.filter(activity=activity, status=FilingStatus.REGISTERED)
    return rows.filter(Q(valid_to=None) | Q(valid_to__gt=day)).order_by("valid_from")


def outlasts_department(activity: int, since: date) -> bool:
    """Return whether a version of the activity, in force on `since` or later, lasts beyond the end of
    its department.
    """
    return any(
        (one.department.valid_to or date.max) < (one.valid_to or date.max)
        for one in current_and_future_versions(activity, since)
    )


def realign(activity: int, since: date, write: WriteContext, heir: Department | None = None) -> None:
    """Split the activity's versions at each transfer or end of their department on `since` or later.

    Each later part goes to the new department. If a department was split and `heir` is given, that is `heir`, or the
    successor whose work `heir` later took over. A version is not split at its department's end if no successor is
    known.
    """
    transfers = list(ActivityTransfer.objects.standing().filter(activity=activity, on__gte=since))
    for first in list(current_and_future_versions(activity, since)):
        version: Any = first
        while move := _next_move(version, transfers, since, heir):
            on, department, responsible = move
            version = move_activity(
                version, department, on=on, actor=write.actor, reason=write.reason, action=write.action,
                responsible=responsible,
            )  # fmt: skip


def _next_move(
    version: Any, transfers: Sequence[ActivityTransfer], since: date, heir: Department | None
) -> tuple[date, Department, str] | None:
    """Return the version's next change of department as (day, department, responsible person), or None.

    The responsible person (責任者) is "" unless a transfer sets a new one.
    """
    end, gone = version.valid_to or date.max, version.department.valid_to
    moves = [
        (one.on, one.target, one.target.head_title)
        for one in transfers
        if version.valid_from < one.on < end and one.target_id != version.department_id
    ]
    if gone is not None and since <= gone < end and (successor := _successor(version, gone, heir)):
        moves.append((gone, successor, ""))
    return min(moves, key=lambda move: move[0], default=None)


def _successor(version: ActivityVersion, day: date, heir: Department | None) -> Department | None:
    """Return the department that takes over the version's activity on `day`, or None if that is unknown.

    After a split it is the one chosen for this activity. The audit trail has that choice even for withdrawn versions.
    """
    successors = {one.pk: one for one in successors_on(version.department, day)}
    if len(successors) == 1:
        return next(iter(successors.values()))
    if heir is not None:
        return next((one for one in successors.values() if heir in successors_on(one, date.max)), None)
    chosen = ActivityVersion.history.filter(activity=version.activity_id, department__in=list(successors))
    return successors.get(chosen.order_by("-history_id").values_list("department", flat=True).first())
