"""Upgrades the audit items of earlier releases to the standard items, which are based on the Act."""

from datetime import date, timedelta

from django.db import transaction
from django.db.models import Max

from nerima_core.history.write_context import Actor
from oversight.audits.models import Audit, AuditItem
from oversight.audits.standard_items import standard_items

SAMPLE_NOTE = "見本データ：条例の廃止後の文言は、資料にありません。"
_ACTION, _REASON = "edit_reference", "見本の監査項目を、法に基づく項目に改める"


@transaction.atomic
def replace_sample_items(*, actor: Actor, on: date) -> list[AuditItem]:
    """Replace the sample audit items with the standard ones, and return the new items.

    They apply from `on`, or from the day after the last audit held if that is later. Does nothing unless every item
    that has not ended by `on` is an unedited sample.
    """
    current = list(AuditItem.objects.exclude(valid_to__lte=on).select_for_update())
    if not current or any(item.source_note != SAMPLE_NOTE or item.history.count() > 1 for item in current):
        return []
    held = Audit.objects.aggregate(last=Max("held_on"))["last"]
    since = max(on, held + timedelta(days=1)) if held else on
    for item in current:
        item.valid_to = since
    items = [AuditItem(**fields | {"valid_from": since}) for fields in standard_items()]
    for item in [*current, *items]:
        item.store_as(actor, action=_ACTION, reason=_REASON)
    return items


@transaction.atomic
def fill_item_registers(*, actor: Actor) -> None:
    """Set which register is checked before an audit (`register`) on each standard checklist item that lacks one.

    The values are this release's defaults. Items that somebody has edited are skipped.
    """
    registers = {item["text"]: item["register"] for item in standard_items() if item["register"]}
    for item in AuditItem.objects.filter(register="", text__in=registers).select_for_update():
        if item.history.count() == 1:
            item.store_as(actor, action=_ACTION, reason="事前点検の台帳の追加", register=registers[item.text])
