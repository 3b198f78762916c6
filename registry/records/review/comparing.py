"""A record's fields as a person reads them, and whether two of its states read alike."""

from typing import Any

from nerima_core.common.wareki import PartialDate
from nerima_core.history.conflicts import Difference
from registry.activities.models import Activity
from registry.file_register.activity_lines import names_of
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.stale import in_words_of
from registry.records.sheets.values import written


def differs(earlier: RecordVersion, record: RecordVersion) -> bool:
    """Return whether a field or a choice has changed between two states of a record."""
    others = ("answers", "custom_values", "ends_on", "end_reason")
    return bool(between(earlier, record)) or any(getattr(earlier, name) != getattr(record, name) for name in others)


def between(earlier: RecordVersion, record: RecordVersion) -> dict[str, Difference]:
    """By field, the boxes in which two states of a record differ."""
    fields = [record._meta.get_field(name) for name in kind_of(record).editable]
    changed = [one for one in fields if one.value_from_object(record) != one.value_from_object(earlier)]
    texts = [(field.name, text_of(earlier, field.name), text_of(record, field.name)) for field in changed]
    return {name: Difference(kind_of(record).label_of(name), old, new) for name, old, new in texts if old != new}


def text_of(record: RecordVersion, name: str) -> str:
    """A field as a person reads it."""
    value: Any = getattr(record, name)
    if isinstance(value, Activity):
        return f"{value.number or ''} {names_of([value]).get(value.pk, '')}".strip()
    return written(value) if isinstance(value, PartialDate) else in_words_of(record)(name, value)
