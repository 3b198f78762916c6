"""相手方の台帳の手続: companies and bodies outside the ward, once for all kinds of records."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.row_fields import date_in
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from nerima_core.organization.strike_outs import StrikeOut
from registry.records.models import Partner
from registry.records.models.partners import CONTACT_FIELDS
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.name_changes import change_details
from registry.records.proposals.services.notifications import notify_of_partner_address, notify_of_partner_name
from registry.records.register.companies import may_read_contact
from registry.records.sheets.kinds.base import partner_spelt_like

FIELDS = ("name", "address", "former_names", "certifications", "policies", "note")
IDENTITY = ("name", "address", "former_names")  # only those who have `rename_partner` change these
PARTNER = StrikeOut(
    "strike_out_partner",
    Partner,
    "先に、それぞれの相手方を変更してください。変更できない場合は、この相手方の編集または合併・承継の登録を行ってください。",
)


@transaction.atomic
def create_partner(*, values: Mapping[str, Any], actor: Actor, source_note: str = "") -> Partner:
    """相手方の登録.

    Raises ValidationError for what the table refuses.
    """
    rules.require_action(actor, "create_partner")
    given = {name: values[name] for name in FIELDS if name in values}
    partner = Partner(token=uuid4(), source_note=source_note, **given)
    if partner.former_names:
        rules.require_action(actor, "rename_partner")
    lock_partner_names()
    partner.full_clean()
    require_new_name(partner)
    return partner.save_as(actor, action="create_partner")


@transaction.atomic
def edit_partner(partner: Partner, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor) -> Partner:
    """相手方の編集: a name that changes on `on` stays among the former ones; records keep the name that they print.

    Raises StaleEdit when somebody saved in between, ValidationError for what the table refuses.
    """
    lock_partner_names()
    partner = lock_and_authorize(partner, actor, "edit_partner")
    partner.check_lock(lock)
    if any(values[name] != getattr(partner, name) for name in IDENTITY if name in values):
        rules.require_action(actor, "rename_partner")
    contact = {name: values[name] for name in CONTACT_FIELDS if name in values}
    if contact and isinstance(actor, User) and not may_read_contact(actor, partner):
        raise rules.NotPermitted("edit_partner", partner)
    for name, value in contact.items():
        setattr(partner, name, value)
    before = partner.name
    former_address = partner.address
    assign(partner, values, on=on)
    partner.full_clean()
    require_new_name(partner)
    partner.save_as(actor, action="edit_partner")
    notify_of_partner_name(partner, before, actor=actor)
    notify_of_partner_address(partner, former_address, actor=actor)
    return partner


def assign(partner: Partner, values: Mapping[str, Any], *, on: date) -> None:
    """Set `values`; a name changes on `on`, unless it was typed among the former ones with a day."""
    for name in set(FIELDS) & set(values) - {"name", "address"}:
        setattr(partner, name, values[name])
    name = values.get("name", partner.name)
    address = values.get("address", partner.address)
    typed = [date_in(row, "until").start for row in partner.former_names if row["name"] == partner.name != name]
    change_details(partner, name=name, address=address, old_address=partner.address, on=next(filter(None, typed), on))


@transaction.atomic
def save_partners(rows: Sequence[Partner], *, actor: Actor, action: str, reason: str) -> None:
    """Write validated partners, new and stored ones, in bulk; the caller has checked the permission."""
    new, stored = [row for row in rows if row.pk is None], [row for row in rows if row.pk is not None]
    before = {row.pk: row for row in Partner.objects.filter(pk__in=[row.pk for row in stored])}
    for row in stored:
        row.lock += 1
    save_all_as(stored, actor, action=action, reason=reason)
    for row in stored:
        notify_of_partner_name(row, before[row.pk].name, actor=actor)
        notify_of_partner_address(row, before[row.pk].address, actor=actor)
    create_all_as(new, actor, action=action, reason=reason)


def require_new_name(partner: Partner) -> None:
    """ValidationError when the register has the name already in another spelling (㈱, blanks, widths)."""
    if (other := partner_spelt_like(partner.name, but=partner.pk)) is not None:
        raise ValidationError(
            {"name": f"この名称の相手方は、「{other.name}」として既にあります。その相手方を使用してください。"}
        )
