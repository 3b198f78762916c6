"""The row of the register of partners to which an accepted sheet points."""

from typing import cast
from uuid import uuid4

from nerima_core.history.write_context import WriteContext
from registry.records.models import Partner, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import is_same_name, names_one_body, partner_named
from registry.records.partners.periods import PARTNER_KINDS, Sheet, sheets_of
from registry.records.partners.replacements import PartnerChange, changes_partner, is_known_name, new_turn


def with_partners(records: list[RecordVersion]) -> list[Sheet]:
    """Return those that name a partner of their own. An end only repeats its record's."""
    return [cast(Sheet, record) for record in records if isinstance(record, WithPartner) and not record.is_end]


def keeps_link(sheet: Sheet) -> bool:
    """Return whether it is a 変更 that leaves the name as the office has accepted it."""
    return sheet.replaces is not None and is_same_name(cast(Sheet, sheet.replaces).partner_name, sheet.partner_name)


def new_partner(sheet: Sheet) -> Partner:
    """Return an unsaved row for the name on `sheet`."""
    return Partner(name=sheet.partner_name.strip(), address=sheet.partner_address, token=uuid4())


def suggested_partner(sheet: Sheet) -> Partner | None:
    """Return the row that it gets unless the office chooses otherwise, unsaved for an unknown name."""
    if sheet.partner_is_open:
        return None
    former = cast(Sheet | None, sheet.replaces)
    if former and keeps_link(sheet):
        return former.partner
    if named := partner_named(sheet.partner_name):
        return named
    if former and former.partner and not changes_partner(sheet):
        return former.partner
    return new_partner(sheet) if names_one_body(sheet.partner_name) else None


def link_partner(sheet: Sheet, partner: Partner | None, write: WriteContext) -> None:
    """Point `sheet` to `partner`, which is registered if it is new. The caller saves the sheet."""
    if partner is not None and partner.pk is None:
        lock_partner_names()
        # Another sheet or another transaction may just have registered it.
        partner = partner_named(partner.name) or partner.store_as(write.actor, action=write.action, reason=write.reason)
    sheet.partner = partner


def follow_correction(record: RecordVersion, before: RecordVersion, answer: str, write: WriteContext) -> None:
    """正誤: the name was misspelt, or the sheet had named the wrong partner all along. The caller saves the sheet."""
    if not isinstance(record, WithPartner):
        return
    sheet = cast(Sheet, record)
    stored = cast(Sheet, before)
    if not is_same_name(sheet.partner_name, stored.partner_name):
        lock_partner_names()
        is_known = stored.partner_is_open or is_known_name(stored, sheet.partner_name)
        is_same = answer == PartnerChange.SAME or (not answer and is_known)
        partner = partner_named(sheet.partner_name) or (stored.partner if is_same else None)
        if partner is None and names_one_body(sheet.partner_name):
            partner = new_partner(sheet)
        link_partner(sheet, None if sheet.partner_is_open else partner, write)
        if not is_same:
            sheet.partner_turn = new_turn(sheet)
    if sheet.partner and sheet.partner_id == stored.partner_id:
        _correct_row(sheet.partner, sheet, stored, write)


def _correct_row(partner: Partner, sheet: Sheet, stored: Sheet, write: WriteContext) -> None:
    """A row that serves one record alone has taken its slip from it."""
    values = {}
    if partner.name == stored.partner_name != sheet.partner_name and partner_named(sheet.partner_name) is None:
        values["name"] = sheet.partner_name.strip()
    if partner.address == stored.partner_address != sheet.partner_address:
        values["address"] = sheet.partner_address
    if not values or partner.detail_changes:
        return
    records = (sheets_of(kind).filter(partner=partner).order_by().values(kind.identity) for kind in PARTNER_KINDS)
    if sum(rows.distinct().count() for rows in records) == 1:
        partner.store_as(write.actor, action=write.action, reason=write.reason, lock=partner.lock + 1, **values)
