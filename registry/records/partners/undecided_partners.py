"""Fills in the name of an undecided (未定) partner on an accepted record.

This is a contract detail that needs no approval, unless the office reserved it for review.
"""

from django.core.exceptions import ValidationError

from nerima_core.history.write_context import WriteContext
from registry.filing.timeline import timeline_of
from registry.records.linked_contracts.sheets import paired_sheet
from registry.records.models import RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.links import link_partner, new_partner
from registry.records.partners.names import is_single_organization, partner_named
from registry.records.partners.periods import Sheet, first_day_of
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.notifications import notify
from registry.records.register.services.errata import carry_into_change, columns_of
from registry.records.register.services.validity import require_only_one
from registry.records.sheets.kinds import kind_of

FIELDS = ("partner_name", "partner_address")


def may_be_named(record: RecordVersion) -> bool:
    if not isinstance(record, WithPartner) or record.valid_from is None:
        return False
    return record.partner_is_open and record.may_name_partner


def name_partner(record: Sheet, name: str, address: str, write: WriteContext) -> None:
    """Fill in a partner, such as a contractor, that an accepted record left undecided (未定), and notify the office.

    The record must be locked. All its versions that await this partner are updated, as are those of the outsourcing or
    system linkage record for the same service. Raises ValidationError.
    """
    if type(record)(partner_name=name).partner_is_open:
        raise ValidationError({"partner_name": "決まった相手方の名称を入力してください。"})
    other = paired_sheet(record, first_day_of(record))
    for sheet in filter(None, (record, other)):
        versions = timeline_of(sheet).versions(sheet).filter(partner_turn=sheet.partner_turn, is_superseded=False)
        for version in filter(may_be_named, versions.order_by("valid_from")):
            lock_proposal(version.proposal)
            _name(version, name, address, write)
    record.refresh_from_db()
    words = f"{kind_of(record).label}「{record.shown_title}」の未定の相手方が、「{name}」に決まりました。"
    notify([], words, record.get_absolute_url(), actor=write.actor, office=True)


def _name(sheet: Sheet, name: str, address: str, write: WriteContext) -> None:
    before = columns_of(sheet)
    partner = partner_named(name)
    sheet.partner_name = name
    sheet.partner_address = address or (partner.address_on(first_day_of(sheet)) if partner else "")
    if partner is None and is_single_organization(name):
        partner = new_partner(sheet)
    link_partner(sheet, partner, write)
    require_only_one(sheet, first_day_of(sheet), sheet.valid_to)
    sheet.store_as(write.actor, action=write.action, lock=sheet.lock + 1)
    carry_into_change(sheet, FIELDS, before, actor=write.actor, reason=write.reason)
