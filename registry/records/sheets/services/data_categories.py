"""The service that stores a non-draft record's answers on sensitive information and My Number data."""

from collections.abc import Mapping
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.records.models import RecordVersion
from registry.records.proposals.services.locks import locked_record
from registry.records.register.services.errata import carry_into_change, columns_of
from registry.records.sheets.data_categories import FIELDS
from registry.records.sheets.kinds import kind_of, sheet_name

ACTION = "confirm_data_categories"
_PRINTED = "特定個人情報を含むかどうかは、根拠に関わり、記録票に記載されます。変更の案件または正誤で修正してください。"


def _printed(record: Any) -> str:
    return record.number_data if record.has_number_data and kind_of(record).has_grounds else ""


@transaction.atomic
def confirm_data_categories(
    record: RecordVersion, *, sensitive_data: str, number_data: str, lock: int, actor: Actor
) -> RecordVersion:
    """Save whether the record has sensitive information and My Number data, and copy the answers to upcoming versions.

    Raises ValidationError if that would change what an approved sheet prints, though a migrated record may newly
    declare My Number data. Also raises DomainError if nothing changes, and StaleEdit.
    """
    record = locked_record(record, actor, ACTION)
    record.check_lock(lock)
    before, printed = columns_of(record), _printed(record)
    record.sensitive_data, record.number_data = sensitive_data, number_data
    if not (changed := [name for name in FIELDS if getattr(record, name) != before[name]]):
        raise DomainError("変更された項目がありません。「含む」または「含まない」を選択してください。")
    if _printed(record) != printed and (printed or not record.is_migrated):
        raise ValidationError({"number_data": _PRINTED})
    record.store_as(actor, action=ACTION)
    latest = _carry_into_coming(record, changed, before, actor)
    carry_into_change(latest, changed, before, actor=actor, reason=rules.RULES[ACTION].label)
    return record


def _carry_into_coming(record: Any, names: list[str], before: Mapping[str, Any], actor: Actor) -> RecordVersion:
    """Copy a record's changed answers on sensitive and My Number data to its accepted future versions.

    Only answers that still have the old value are replaced. Copying stops at a version that has none, or whose printed
    form would change. Return the last version that took them, or `record` if none did.
    """
    coming = record.replaced_by.select_for_update().filter(valid_from__gt=timezone.localdate()).first()
    if coming is None or not (same := [name for name in names if getattr(coming, name) == before[name]]):
        return record  # type: ignore[no-any-return]
    printed = _printed(coming)
    for name in same:
        setattr(coming, name, getattr(record, name))
    if _printed(coming) != printed:
        return record  # type: ignore[no-any-return]
    coming.lock += 1
    coming.save_as(actor, action=ACTION)
    side_effects.report(f"{format_date(coming.valid_from)}からの{sheet_name(coming)}")
    return _carry_into_coming(coming, same, before, actor)
