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
    """Return the version that the record was filed as a change to, or None for a first version.

    A superseded record's `replaces` has since been repointed, so its original is read from the history.
    """
    if not (record.is_superseded and record.is_change):
        return cast(RecordVersion | None, record.replaces)
    accepted = record.history.filter(valid_from__isnull=False).earliest("history_id")
    before: RecordVersion = timeline_of(record).versions(record).get(pk=accepted.replaces_id)
    return before


def version_before(record: RecordVersion) -> RecordVersion | None:
    """Return the previous version in the record's list of versions, or None if there is none.

    For a pending or superseded version, which is not listed, return the version that it was filed against.
    """
    if record.valid_from is None or record.is_superseded:
        return filed_against(record)
    before = cast(RecordVersion | None, record.replaces)
    while before and before.is_superseded:
        before = cast(RecordVersion | None, before.replaces)
    return before
