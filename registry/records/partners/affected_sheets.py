"""Finds the records that a partner's new name, new address or merger would affect."""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from django.db.models import Q

from registry.records.models import Partner
from registry.records.partners.periods import PARTNER_KINDS, Sheet
from registry.records.register.current_names import records_with_partners
from registry.records.register.responsible_departments import with_holders
from registry.records.states import UNDECIDED


class AffectedSheet(NamedTuple):
    department: str
    title: str
    url: str
    address: str


def affected_sheets(partner: Partner, day: date, without: Collection[Sheet] = ()) -> list[AffectedSheet]:
    """Return a summary of each record (記録票) in force, planned or pending that names the outside party `partner`.

    A record with a version in `without` is left out. The result is not filtered by permission.
    """
    is_current = Q(~Q(valid_to__lte=day), valid_from__isnull=False, is_superseded=False)
    is_pending = Q(valid_from=None, status__in=UNDECIDED)
    sheets = []
    for kind in PARTNER_KINDS:
        seen = {sheet.serializable_value(kind.identity) for sheet in without if isinstance(sheet, kind.model)}
        rows = records_with_partners(kind, [partner]).filter(is_current | is_pending, ends_on=None)
        for sheet in with_holders(rows, day).order_by("pk"):
            if (record := sheet.serializable_value(kind.identity)) not in seen:
                seen.add(record)
                title = f"{kind.short}「{sheet.shown_title}」"
                sheets.append(AffectedSheet(sheet.holder_name, title, sheet.get_absolute_url(), sheet.partner_address))
    return sheets
