"""Finds what has taken the place of a superseded sheet, and what a sheet is compared with."""

from typing import cast

from registry.filing.timeline import timeline_of
from registry.records.models import RecordVersion


def current_version[Sheet: RecordVersion](record: Sheet) -> Sheet:
    """Return the version that replaced a superseded one from its first day. Any other stands for itself."""
    if not record.is_superseded:
        return record
    same_day = timeline_of(record).versions(record).filter(valid_from=record.valid_from, is_superseded=False)
    return same_day.first() or record


def filed_against(record: RecordVersion) -> RecordVersion | None:
    """Return the version that it changed. A superseded one has since been placed behind the earlier change."""
    if not (record.is_superseded and record.is_change):
        return cast(RecordVersion | None, record.replaces)
    accepted = record.history.filter(valid_from__isnull=False).earliest("history_id")
    before: RecordVersion = timeline_of(record).versions(record).get(pk=accepted.replaces_id)
    return before


def version_before(record: RecordVersion) -> RecordVersion | None:
    """Return what stands before it in its list of versions, or for one that is not listed what it changed."""
    if record.valid_from is None or record.is_superseded:
        return filed_against(record)
    before = cast(RecordVersion | None, record.replaces)
    while before and before.is_superseded:
        before = cast(RecordVersion | None, before.replaces)
    return before
