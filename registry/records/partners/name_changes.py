"""Records a partner's new name or address as a dated event in `Partner.detail_changes`.

`entry_update_sources.py` then suggests the change for the partner's other records.
"""

from datetime import date
from typing import NamedTuple, cast

from django.urls import reverse

from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM, WriteContext
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.records.models import Partner, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.change_reversals import entry_updates_of, remove_filed_change
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import is_same_name, partner_named
from registry.records.partners.periods import Sheet
from registry.records.partners.replacements import changes_partner
from registry.records.proposals.services.notifications import notify
from registry.records.sheets.kinds import kind_of


def change_details(partner: Partner, *, name: str, address: str, old_address: str, on: date, sheet: str = "") -> None:
    """Give the partner a new name or address and log the change as of `on`. Does not save.

    A mere respelling is not logged. A first address is logged only if it comes from a record, whose undo needs it. The
    old name stays searchable. The partner's own address is replaced only if it is blank or equals `old_address`,
    because a record may carry a branch's address.
    """
    change = {"old_name": "", "new_name": "", "old_address": "", "new_address": ""}
    if name != partner.name:
        if partner.name not in {row["name"] for row in partner.former_names}:
            partner.former_names = [*partner.former_names, {"name": partner.name, "until": format_date(on)}]
        if not is_same_name(name, partner.name):
            change |= {"old_name": partner.name, "new_name": name}
        partner.name = name
    if address and (old_address or sheet) and name_key(address) != name_key(old_address):
        change |= {"old_address": old_address, "new_address": address}
    if not partner.address or name_key(partner.address) == name_key(old_address):
        partner.address = address
    if any(change.values()):
        partner.detail_changes = [*partner.detail_changes, {"since": format_date(on), **change, "sheet": sheet}]


class NewDetails(NamedTuple):
    """The new name and address that a change version (変更) would give its partner. Each is "" if unchanged."""

    name: str
    address: str


def new_details(sheet: Sheet, partner: Partner) -> NewDetails | None:
    """Return the name and address on an amended record (変更) that the partner register lacks for `partner`.

    A partner is the outside party of a record, such as a contractor. Return None if nothing is new, or if `sheet` is
    not an amendment that keeps the same partner.
    """
    former = cast(Sheet | None, sheet.replaces)
    if former is None or former.partner_id != partner.pk or changes_partner(sheet):
        return None
    is_new_name = not is_same_name(sheet.partner_name, former.partner_name) and not partner_named(sheet.partner_name)
    known = [
        former.partner_address,
        partner.address,
        *(row["new_address"] for row in partner.detail_changes if row["old_address"] == former.partner_address),
    ]
    has_old_address = former.partner_address or not partner.address
    is_new_address = has_old_address and name_key(sheet.partner_address) not in map(name_key, known)
    details = NewDetails(
        sheet.partner_name.strip() if is_new_name else "", sheet.partner_address if is_new_address else ""
    )
    return details if any(details) else None


def record_partner_change(change: RecordVersion, write: WriteContext) -> None:
    """Copy an outside party's new name or address from an amended record (変更) to the partner register.

    That is done only if the privacy office chose it. If the office was not asked, as in a renewal that only a
    department head approves, it is notified instead. Call this when the amendment is given its `valid_from`, even if
    that day is still to come.
    """
    sheet = cast(Sheet, change)
    if (partner := _changed_partner(change)) is None or sheet.updates_partner is False:
        return
    if (details := new_details(sheet, partner)) is None:
        return
    if not sheet.updates_partner:
        text = (
            f"{kind_of(sheet).label}「{sheet.shown_title}」で、相手方「{partner}」の記載が"
            f"「{'　'.join(filter(None, details))}」に変わりました。相手方の台帳は変更していません。"
        )
        notify([], text, reverse("edit_partner", args=[partner.pk]), actor=SYSTEM, office=True)
        return
    change_details(
        partner,
        name=details.name or partner.name,
        address=details.address or partner.address,
        old_address=cast(Sheet, sheet.replaces).partner_address if details.address else partner.address,
        on=cast(date, sheet.valid_from),
        sheet=_key_of(sheet),
    )
    _store(partner, write)


def sync_partner_change(change: RecordVersion, write: WriteContext) -> None:
    """Move the logged change of a partner's name or address to the start date of `change`, which caused it.

    `change` is a record's version. If it no longer has a start date, undo the name or address change. That raises
    UndoBlocked while an entry update (一括反映) has carried it into other records.
    """
    if (partner := _changed_partner(change)) is None:
        return
    event = next((row for row in partner.detail_changes if row["sheet"] == _key_of(change)), None)
    day = format_date(change.valid_from) if change.valid_from else ""
    if event is None or event["since"] == day:
        return
    if day:
        event["since"] = day
        names = partner.former_names
        partner.former_names = [row | {"until": day} if row["name"] == event["old_name"] else row for row in names]
    elif update := next((row for row in entry_updates_of(partner, event) if row.chosen), None):
        raise UndoBlocked(
            localize(
                f"この変更をもとに、「{update}」（{len(update.chosen):,}件）が登録されています。"
                "先に、情報公開課が「変更の一括反映」の一覧で、その取消しを行ってください。"
                "取り消せない場合は、変更の案件で名称や住所を改めます。"
            )
        )
    else:
        remove_filed_change(partner, event)
    _store(partner, write)


def _changed_partner(change: RecordVersion) -> Partner | None:
    """Lock and return the partner whose name or address differs on this change version (変更), or return None."""
    if not (isinstance(change, WithPartner) and change.partner_id and change.is_change) or change.is_end:
        return None
    former = cast(Sheet, change.replaces)
    is_alike = (former.partner_name, former.partner_address) == (change.partner_name, change.partner_address)
    if is_alike or former.partner_id != change.partner_id or changes_partner(change):
        return None
    lock_partner_names()
    return Partner.objects.select_for_update().get(pk=change.partner_id)


def _key_of(sheet: RecordVersion) -> str:
    return f"{kind_of(sheet).label}{sheet.pk}"


def _store(partner: Partner, write: WriteContext) -> None:
    partner.store_as(write.actor, action=write.action, reason=write.reason, lock=partner.lock + 1)
