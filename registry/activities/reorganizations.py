"""Returns activities to their previous departments when a reorganization is cancelled (組織改正の取消し).

It works from the current versions, because they may have been changed, abolished or transferred since.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.db.models import Q

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department
from registry.activities.models import ActivityTransfer, ActivityVersion
from registry.activities.moving import retitled
from registry.filing.procedure.corrections import withdraw_moved_version
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.states import UNDECIDED, FilingStatus


def move_back(successors: Mapping[int, set[int]], on: date, write: WriteContext) -> None:
    """Move activity versions back to the departments that a cancelled reorganization ended on `on`.

    `successors` maps each ended department's id to its successors' ids. This is an
    `organization.staff_moves.cancellations.Reverser`.
    """
    coming = Q(status=FilingStatus.REGISTERED, valid_from__gte=on) | Q(status__in=UNDECIDED)
    versions = ActivityVersion.objects.filter(coming, department__in=set().union(*successors.values()))
    for version in list(versions.select_for_update(of=("self",)).order_by("activity", "valid_from", "pk")):
        version.refresh_from_db()  # dropping the previous version may have changed its `replaces`
        former, successor = _former(version, successors, on), version.department
        transfers = ActivityTransfer.objects.standing().filter(activity=version.activity_id, on__gte=on)
        if former is None or transfers.filter(target=successor, on__lte=version.valid_from or date.max).exists():
            continue
        validate_and_save(
            version, write, department=former, responsible=retitled(version.responsible, successor, former)
        )
        before: Any = version.replaces
        if version.moved and version.valid_from == on and before.department == former:
            withdraw_moved_version(version, write)
        for transfer in transfers.filter(source=successor):
            validate_and_save(transfer, write, source=former)


def _former(version: ActivityVersion, successors: Mapping[int, set[int]], on: date) -> Department | None:
    """Return the ended department from which the version's department inherited the activity, or None if it did not."""
    ended = [pk for pk, after in successors.items() if version.department_id in after]
    eve = ActivityVersion.objects.filter(activity=version.activity_id).as_of(on - timedelta(days=1)).first()
    if eve is not None and eve.department_id in (*ended, version.department_id):
        return eve.department if eve.department_id in ended else None
    # The activity begins, or is transferred, on that day or later.
    trail = ActivityVersion.history.filter(activity=version.activity_id, department__in=ended).order_by("-history_id")
    return Department.objects.filter(pk=trail.values_list("department", flat=True).first()).first()
