"""Reads why a record was changed or ended, for use in a paper (資料)."""

from nerima_core.history.actions import entered_reason
from registry.records.models import RecordVersion


def reason_of(record: RecordVersion) -> str:
    """Return the reason entered when the change or end was filed, as the record's page shows it; "" for
    a new record.
    """
    if record.is_end:
        return record.end_reason
    if not record.is_change:
        return ""
    filed = record.history.order_by("history_id").first()
    if filed is None:
        return ""
    return entered_reason(filed.action, filed.action_label, filed.history_change_reason)
