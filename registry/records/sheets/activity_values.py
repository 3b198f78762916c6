"""Default values for a new record, taken from its activity registration."""

from datetime import timedelta

from django.utils import timezone

from nerima_core.common import volumes
from nerima_core.common.persons import PersonsTextError
from nerima_core.common.wareki import PartialDate
from registry.activities.models import ActivityVersion
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import LINKAGE, kind_of

SOURCE = "業務登録"
# If the activity began longer ago than this, its start date is no guide for a new record.
_JUST_BEGUN = timedelta(days=31)


def activity_of(record: RecordVersion) -> ActivityVersion | None:
    if record.is_change or record.activity_id is None:
        return None
    return ActivityVersion.objects.filter(activity=record.activity_id).nameable(timezone.localdate()).first()


def values_from(activity: ActivityVersion | None, record: RecordVersion) -> dict[str, object]:
    """Return a business activity's start date and number of persons as defaults for a record's empty fields.

    The start date is offered only if it is still to come or at most 31 days ago.
    """
    if activity is None:
        return {}
    kind = kind_of(record)
    values: dict[str, object] = {}
    if kind.period(record)[0] is None and (start := _start(activity)):
        values["linked_on" if kind is LINKAGE else "period_from"] = start
    if getattr(record, "volume", None) == "" and activity.persons_lowest is not None:
        values["volume"] = _with_unit(activity.persons)
    return values


def _start(activity: ActivityVersion) -> PartialDate | None:
    today = timezone.localdate()
    started_on: PartialDate = activity.started_on
    first_day = activity.valid_from
    if first_day and first_day > max(today, started_on.start or today):
        return PartialDate.of(first_day)
    return started_on if started_on.end and started_on.end >= today - _JUST_BEGUN else None


def _with_unit(persons: str) -> str:
    """Return the number of persons with its unit. An activity may give a bare number, but a record needs the unit."""
    try:
        return volumes.parse(persons).text
    except PersonsTextError:
        return f"{persons}人"
