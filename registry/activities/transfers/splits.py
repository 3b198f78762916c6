"""After a section splits, moves each activity's dependent rows to the successor that has the activity.

Nothing is logged for an undo, because a split cannot be canceled once its date has come. The move is idempotent.
"""

from datetime import date

from django.db import transaction
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM, Actor, WriteContext
from nerima_core.organization.models import Department, OrganizationChange
from nerima_core.organization.models.changes import SPLIT_PENDING
from nerima_core.organization.models.departments import split_by
from nerima_core.organization.models.walking import reached
from registry.activities.models import Activity, ActivityVersion
from registry.activities.signals import activity_split
from registry.activities.transfers.responsible_departments import current_owner_map, owners_after_splits
from registry.activities.transfers.services import dependents, report_transfer_errors
from registry.activities.transfers.undo_log import UndoLog

ACTION, REASON = "reorganize", "課の分割により、業務の承継先に合わせるため"


def follow_splits(day: date, actor: Actor = SYSTEM) -> None:
    """After the department splits up to `day`, move each activity's related rows to the successor that got it.

    These rows include its personal files, proposals and drafts. An activity whose rows cannot be moved is reported to
    the office and does not block the others.
    """
    versions = ActivityVersion.objects.filter(department__in=reached(*split_by(day)))
    for activity in Activity.objects.filter(pk__in=versions.values("activity")).order_by("pk"):
        _follow(activity, actor)
    for change in OrganizationChange.objects.unprocessed_splits().filter(on__lte=day):
        del change.undo_log[SPLIT_PENDING]
        change.save_as(actor, action=ACTION, reason=REASON)


def follow_moved_work(write: WriteContext, activity: int | None = None, **kwargs: object) -> None:
    """Move an activity's files, proposals and other related rows to its successor department after a split.

    Receives the `work_moved` signal. If `activity` is None, all activities are handled, provided that a split has taken
    effect and is not processed yet.
    """
    today = timezone.localdate()
    if activity is not None:
        _follow(Activity.objects.get(pk=activity), write.actor)
    elif OrganizationChange.objects.unprocessed_splits().filter(on__lte=today).exists():
        follow_splits(today, write.actor)


def follow_registered(version: ActivityVersion, actor: Actor, **kwargs: object) -> None:
    """Move a newly registered activity's related rows, such as files, to its department if a split created it.

    Receives `activity_registered`, because a first draft is assigned to a successor only on registration.
    """
    _follow(version.activity, actor)


def _follow(activity: Activity, actor: Actor) -> None:
    if not (givers := owners_after_splits(activity.pk)):
        return
    with report_transfer_errors(activity), transaction.atomic():
        list(Activity.objects.select_for_update().filter(pk=activity.pk))
        half = Department.objects.get(pk=next(iter(givers.values())))
        ends = Department.objects.filter(pk__in=givers).values_list("valid_to", flat=True)
        log = UndoLog(half, max(filter(None, [*ends, half.valid_from])), WriteContext(actor, ACTION, REASON))
        for kind in dependents(activity.pk, half, timezone.localdate(), target=half.pk):
            for row in kind.going:
                if kind.share.with_activity and row.serializable_value(kind.share.field) in givers:
                    kind.share.with_activity.move(row, log)
        activity_split.send(Activity, activity=activity.pk, heirs=current_owner_map(activity.pk), write=log.write)
