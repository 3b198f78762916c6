"""The row of the register of partners to which an accepted sheet points."""

from typing import cast
from uuid import uuid4

from nerima_core.history.writing import Actor
from registry.records.models import Partner, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.changes import changes_partner
from registry.records.partners.names import is_same_name, names_one_body, partner_named
from registry.records.partners.periods import Sheet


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


def link_partner(sheet: Sheet, partner: Partner | None, *, actor: Actor, action: str) -> None:
    """Point `sheet` to `partner`, which is registered if it is new. The caller saves the sheet."""
    if partner is not None and partner.pk is None:
        # Another sheet of the same proposal may just have brought it.
        partner = partner_named(partner.name) or partner.save_as(actor, action=action)
    sheet.partner = partner
