"""Which 課 runs a business on which day: its versions are kept in line with reorganisations and transfers."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.activities.moving import move_activity
from registry.filing.states import ActivityStatus


def lasting(activity: int, day: date) -> QuerySet[ActivityVersion]:
    """The registered versions that are in force on `day` or later, oldest first."""
    rows = ActivityVersion.objects.filter(activity=activity, status=ActivityStatus.REGISTERED)
    return rows.filter(Q(valid_to=None) | Q(valid_to__gt=day)).order_by("valid_from")


def outlasts_department(activity: int, since: date) -> bool:
    """Whether a version is left with a department that is split or abolished before the version ends."""
    return any((one.department.valid_to or date.max) < (one.valid_to or date.max) for one in lasting(activity, since))


def realign(activity: int, since: date, write: WriteContext, heir: Department | None = None) -> None:
    """Split each version that lasts past a transfer, or past the end of its department, on `since` or later.

    After a split it goes to `heir`, or to the one that `heir` succeeds.
    """
    transfers = list(ActivityTransfer.objects.standing().filter(activity=activity, on__gte=since))
    for first in list(lasting(activity, since)):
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
    """The first day on which `version` is another department's, which, and its new 責任者 ("" for the same)."""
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
    """After a split, the one that was chosen for this business; the trail knows it also of versions withdrawn since."""
    successors = {one.pk: one for one in successors_on(version.department, day)}
    if len(successors) == 1:
        return next(iter(successors.values()))
    if heir is not None:
        return next((one for one in successors.values() if heir in successors_on(one, date.max)), None)
    chosen = ActivityVersion.history.filter(activity=version.activity_id, department__in=list(successors))
    return successors.get(chosen.order_by("-history_id").values_list("department", flat=True).first())
