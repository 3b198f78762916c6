"""Decides whether a record can be extended, which is a change (変更) that moves its last day."""

from collections.abc import Sequence
from datetime import date, timedelta

from registry.records.models import RecordVersion
from registry.records.states import UNDECIDED


def extension_day(record: RecordVersion) -> date | None:
    """Return the day after the version's period, or else after its contract's term. None if it has neither."""
    term = getattr(record, "contract_to", None)
    return record.valid_to or (term.end + timedelta(days=1) if term and term.end else None)


def extensible_version(versions: Sequence[RecordVersion]) -> RecordVersion | None:
    """Return the last of a record's `versions` if an extension can start from it, even after it ran out.

    None can after an end (終了) or a withdrawn consent, or while another version is being filed. Makes no query.
    """
    accepted = [version for version in versions if version.valid_from and not version.is_superseded]
    last = max(accepted, key=lambda version: version.valid_from or date.min, default=None)
    is_ended = any(version.is_end and version.has_effect and not version.is_called_off for version in versions)
    is_busy = any(version.status in UNDECIDED and not version.has_effect for version in versions)
    if last is None or is_ended or is_busy or last.consent_ends_on or extension_day(last) is None:
        return None
    return last
