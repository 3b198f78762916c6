"""Links accepted records to their entries in the partner register."""

from collections.abc import Iterable
from itertools import chain
from typing import cast
from uuid import uuid4

from nerima_core.history.bulk import delete_all_as
from nerima_core.history.related_objects import dependants
from nerima_core.history.write_context import WriteContext
from registry.records.models import Partner, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import is_same_name, is_single_organization, partner_named
from registry.records.partners.periods import PARTNER_KINDS, Sheet, sheets_of
from registry.records.partners.replacements import PartnerChange, changes_partner, is_known_name, next_partner_turn
from registry.records.states import Status


def with_partners(records: list[RecordVersion]) -> list[Sheet]:
    """Return the records that have a partner field, except those that only terminate another record.

    These just repeat the terminated record's partner.
    """
    return [cast(Sheet, record) for record in records if isinstance(record, WithPartner) and not record.is_end]


def keeps_partner_link(sheet: Sheet) -> bool:
    """Return whether the record replaces an accepted version with the same partner name, and so keeps its link."""
    return sheet.replaces is not None and is_same_name(cast(Sheet, sheet.replaces).partner_name, sheet.partner_name)


def new_partner(sheet: Sheet) -> Partner:
    """Return an unsaved Partner with the name and address on `sheet`."""
    return Partner(name=sheet.partner_name.strip(), address=sheet.partner_address, token=uuid4())


def suggested_partner(sheet: Sheet) -> Partner | None:
    """Return the entry of the partner register to which the record is linked by default, such as its contractor.

    An amendment that keeps the name keeps the replaced version's link, which may be None. Otherwise a registered name
    gives its entry, and a mere renaming keeps the old entry. Any other name gives an unsaved Partner, or None if it
    does not look like a single organization. An undecided (未定) partner gives None.
    """
    if sheet.partner_is_open:
        return None
    former = cast(Sheet | None, sheet.replaces)
    if former and keeps_partner_link(sheet):
        return former.partner
    if named := partner_named(sheet.partner_name):
        return named
    if former and former.partner and not changes_partner(sheet):
        return former.partner
    return new_partner(sheet) if is_single_organization(sheet.partner_name) else None


def link_partner(sheet: Sheet, partner: Partner | None, write: WriteContext) -> None:
    """Set `sheet.partner`, first saving `partner` to the register if it is new. The caller saves the sheet."""
    if partner is not None and partner.pk is None:
        lock_partner_names()
        # Another record or transaction may just have registered this name.
        partner = partner_named(partner.name) or partner.store_as(write.actor, action=write.action, reason=write.reason)
    sheet.partner = partner


def drop_unused_partners(partners: Iterable[int | None], added_by: str, write: WriteContext) -> None:
    """Delete those `partners` that the undone action `added_by` put into the register, if no other row names them.

    A partner that was edited since stays. A withdrawn record does not count, and loses its link.
    """
    lock_partner_names()
    keys = [key for key in partners if key is not None]
    for partner in Partner.objects.select_for_update().filter(pk__in=keys):
        if list(partner.history.values_list("action", flat=True)) != [added_by]:
            continue
        rows = (sheets_of(kind).filter(partner=partner, status=Status.WITHDRAWN) for kind in PARTNER_KINDS)
        withdrawn = list(chain.from_iterable(rows))
        if sum(map(len, dependants({Partner: {partner.pk}}).values())) == len(withdrawn):
            for sheet in withdrawn:
                sheet.partner = None
                sheet.save_as(write.actor, action=write.action, reason=write.reason)
            delete_all_as([partner], write.actor, action=write.action, reason=write.reason)


def relink_corrected_partner(record: RecordVersion, before: RecordVersion, answer: str, write: WriteContext) -> None:
    """Update the record's partner link, and if needed the Partner itself, after a correction (正誤).

    `answer` says whether the name was only misspelt or the record had named the wrong partner. The caller saves the
    record.
    """
    if not isinstance(record, WithPartner):
        return
    sheet = cast(Sheet, record)
    stored = cast(Sheet, before)
    if not is_same_name(sheet.partner_name, stored.partner_name):
        lock_partner_names()
        is_known = stored.partner_is_open or is_known_name(stored, sheet.partner_name)
        is_same = answer == PartnerChange.SAME or (not answer and is_known)
        partner = partner_named(sheet.partner_name) or (stored.partner if is_same else None)
        if partner is None and is_single_organization(sheet.partner_name):
            partner = new_partner(sheet)
        link_partner(sheet, None if sheet.partner_is_open else partner, write)
        if not is_same:
            sheet.partner_turn = next_partner_turn(sheet)
    if sheet.partner and sheet.partner_id == stored.partner_id:
        _correct_partner(sheet.partner, sheet, stored, write)


def _correct_partner(partner: Partner, sheet: Sheet, stored: Sheet, write: WriteContext) -> None:
    """Copy a record's corrected partner name or address to the Partner, if no other record uses that Partner.

    Such a Partner got the mistake from this record. One with a recorded change of its details is left alone.
    """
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
