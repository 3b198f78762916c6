"""Moves a file along with a transferred activity. A published file then has a duty to amend its entry (修正)."""

from collections.abc import Collection, Mapping
from datetime import date

from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.organization.reassignment import Transferring
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.file_register.services.drafting import COPIED, link_activities
from registry.file_register.services.renaming import names_of
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.states import FilingStatus


def files_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the versions, not ended by `on`, of the files of `departments` that the activity uses."""
    serving = _from(on).filter(activity_links__activity=activity, activity_links__is_linked=True)
    return _from(on).filter(department__in=departments, file__in=serving.values("file")).order_by("pk")


def serves_another(version: PersonalFileVersion, activity: int, departments: Collection[int], on: date) -> bool:
    """Return whether another activity that stays in `departments` also uses the file."""
    day = max(on, timezone.localdate())
    links = FileActivity.objects.filter(version__in=_from(day).filter(file=version.file_id), is_linked=True)
    others = ActivityVersion.objects.as_of(day).filter(activity__in=links.values("activity"))
    return bool(others.filter(department__in=departments).exclude(activity=activity).exists())


def move_file(version: PersonalFileVersion, transferring: Transferring) -> None:
    """Move the file's version to the transfer's target department, with that department's section and organ names."""
    change_from(version, {"department_id": transferring.target.pk, **names_of(transferring.target)}, transferring)


def change_from(version: PersonalFileVersion, values: Mapping[str, object], transferring: Transferring) -> None:
    """Apply `values` to the file from `transferring.on`, by splitting the version on that date.

    A version that starts on or after that date, or is still being filed, is changed in place.
    """
    on, write = transferring.on, transferring.write
    values = {"department_id": version.department_id, **values}
    if version.valid_from is None or version.valid_from >= on:
        transferring.change(version, **values)
        return
    kept = {name: getattr(version, name) for name in (*COPIED, "file", "valid_to", "registered_on", "source_note")}
    moved = validate_and_save(
        PersonalFileVersion(**kept | values, status=FilingStatus.REGISTERED, valid_from=on, moved=True), write
    )
    transferring.created(moved, status=FilingStatus.WITHDRAWN, valid_from=None, valid_to=None)
    link_activities(moved, version.activities, actor=write.actor, action=write.action, reason=write.reason)
    # A version can have only one replacement, so its existing ones are repointed first.
    for follower in version.replaced_by.exclude(status=FilingStatus.WITHDRAWN):
        transferring.change(follower, replaces_id=moved.pk)
    transferring.change(moved, replaces_id=version.pk)
    transferring.change(version, valid_to=on)


def _from(day: date) -> QuerySet:
    rows = PersonalFileVersion.objects.exclude(status=FilingStatus.WITHDRAWN)
    return rows.filter(Q(valid_to=None) | Q(valid_to__gt=day))
