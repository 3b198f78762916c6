"""Finds the version that replaced a superseded record version, and the version that a record is compared with."""

from typing import cast

from registry.filing.timeline import timeline_of
from registry.records.models import RecordVersion


def current_version[Sheet: RecordVersion](record: Sheet) -> Sheet:
    """Return the version that replaced `record` from its first day if it is superseded, otherwise `record` itself."""
    if not record.is_superseded:
        return record
    same_day = timeline_of(record).versions(record).filter(valid_from=record.valid_from, is_superseded=False)
    return same_day.first() or record


def filed_against(record: RecordVersion) -> RecordVersion | None:
    """Return the earlier version that this version of a record (記録票) was filed to change, or None for a first one.

    If this version was itself replaced from its first day (`is_superseded`), its `replaces` has been repointed, so the
    original value is read from the history.
    """
    if not (record.is_superseded and record.is_change):
        return cast(RecordVersion | None, record.replaces)
    accepted = record.history.filter(valid_from__isnull=False).earliest("history_id")
    before: RecordVersion = timeline_of(record).versions(record).get(pk=accepted.replaces_id)
    return before


def version_before(record: RecordVersion) -> RecordVersion | None:
    """Return the previous version in the list of a record's (記録票) versions, or None if there is none.

    A version that is pending, or was replaced from its first day, is not listed. For it, return the version that it was
    filed to change.
    """
    if record.valid_from is None or record.is_superseded:
        return filed_against(record)
    before = cast(RecordVersion | None, record.replaces)
    while before and before.is_superseded:
        before = cast(RecordVersion | None, before.replaces)
    return before
