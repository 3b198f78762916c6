"""編集の競合 of a 記録票: the words in which both versions are shown."""

from typing import Any

from nerima_core.common.row_fields import RowsField
from nerima_core.history import conflicts
from nerima_core.history.conflicts import Shown
from registry.records.models import RecordVersion


def in_words_of(record: RecordVersion) -> Shown:
    """Values as a person reads them; numbered rows one on a line."""
    words = conflicts.in_words(record.CODE_LISTS)

    def shown(name: str, value: Any) -> str:
        field = record._meta.get_field(name)
        if isinstance(field, RowsField):
            return field.in_words(value)
        return str(dict(field.flatchoices).get(value, value)) if field.flatchoices else words(name, value)

    return shown
