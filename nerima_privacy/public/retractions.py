"""Finds what was public about an activity before it was cancelled or struck out. Only the audit trail has this."""

from collections.abc import Iterator
from datetime import date, datetime
from itertools import groupby, pairwise
from typing import NamedTuple
from uuid import UUID

from django.db.models import Exists, OuterRef
from django.utils import timezone

from nerima_core.history.cancellations import LATE_CALL_OFF, STRIKE_DUPLICATE, CallOff, find_cancellation
from nerima_privacy.public.models import PublicPolicy
from registry.activities import sheets
from registry.activities.models import ActivityVersion

_ACTIONS = (LATE_CALL_OFF, STRIKE_DUPLICATE)


class Retraction(NamedTuple):
    """A start, change or abolition of an activity that was public and then cancelled.

    For a cancelled change, `former` is the version that it had replaced, as that read at the time.
    """

    call_off: CallOff
    version: ActivityVersion
    former: ActivityVersion | None = None


def has_retractions() -> Exists:
    """Return an Exists expression for whether anything of a version's activity was cancelled late or struck out.

    To strike out is to cancel a registration that was made by mistake. The expression spares most public pages from
    reading the audit trail.
    """
    return Exists(ActivityVersion.history.filter(activity=OuterRef("activity"), action__in=_ACTIONS))


def retractions(key: UUID) -> Iterator[Retraction]:
    """Yield the activity's starts, changes and abolitions that were already public when they were cancelled.

    A version that only followed a reorganization (組織改正) does not count as a change.
    """
    versions = sheets.printable().filter(has_retractions(), activity__token=key).in_bulk()
    trail = ActivityVersion.history.filter(id__in=versions).order_by("id", "history_id")
    # an abolition applies again if its cancellation is undone
    abolitions = {version.abolished_on for version in versions.values()}
    for pk, states in groupby(trail, key=lambda state: state.id):
        for before, after in pairwise(states):
            if after.action not in _ACTIONS:
                continue
            moment = after.history_date
            call_off = find_cancellation([before, after])
            is_revived = after.valid_from and after.action == LATE_CALL_OFF and not after.abolished_on
            if call_off and not before.moved and _was_public(before.valid_from, moment):
                yield Retraction(call_off, versions[pk], _version_at(before.replaces_id, moment))
            elif is_revived and before.abolished_on not in abolitions and _was_public(before.abolished_on, moment):
                call_off = CallOff("廃止", before.abolished_on, timezone.localdate(moment), is_duplicate=False)
                yield Retraction(call_off, versions[pk])


def _was_public(since: date | None, moment: datetime) -> bool:
    day = timezone.localdate(moment)
    if since is None or since > day:
        return False
    entered = PublicPolicy.history.filter(history_date__lte=moment).exclude(activity_fields=[])
    return PublicPolicy.objects.as_of(day).filter(pk__in=entered.values("id")).exists()


def _version_at(pk: int | None, moment: datetime) -> ActivityVersion | None:
    """Return the activity version `pk` with the field values that it had at `moment`, or None if `pk` is None.

    Otherwise a later correction could make a private change look like a public one.
    """
    if pk is None:
        return None
    version: ActivityVersion = sheets.printable().get(pk=pk)
    state = version.history.filter(history_date__lte=moment).latest("history_id")
    for field in version._meta.concrete_fields:
        setattr(version, field.attname, getattr(state, field.attname, getattr(version, field.attname)))
    return version
