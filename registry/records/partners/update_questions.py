"""The acceptance form's question whether to copy a record's new partner name or address to the partner register."""

from collections import defaultdict
from collections.abc import Sequence
from typing import cast

from django import forms
from django.template.loader import render_to_string
from django.utils import timezone

from nerima_core.common.text import name_key
from registry.records.models import Partner
from registry.records.partners.affected_sheets import affected_sheets
from registry.records.partners.name_changes import NewDetails, new_details
from registry.records.partners.periods import Sheet

_KEEP = "keep"


class PartnerUpdateField(forms.TypedChoiceField):
    """Radio buttons that ask whether the partner register takes a new name or address. Cleans to None if unanswered.

    Nothing is preselected. The help text shows the old and new values and the affected records.
    """

    widget = forms.RadioSelect({"class": "boxes-v"})

    def __init__(self, partner: Partner, details: NewDetails, sheets: Sequence[Sheet]) -> None:
        self.partner = partner
        self.sheets = sheets
        old_address = cast(Sheet, sheets[0].replaces).partner_address
        affected = affected_sheets(partner, timezone.localdate(), without=sheets)
        if not details.name:
            affected = [sheet for sheet in affected if name_key(sheet.address) == name_key(old_address)]
        changes = [("名称", partner.name, details.name), ("住所", old_address, details.address)]
        changes = [(label, old, new) for label, old, new in changes if new]
        parts = "と".join(label for label, _, _ in changes)
        super().__init__(
            label=f"台帳にある「{partner}」の{parts}",
            choices=[
                # The value includes the partner's lock counter, so that a stale page cannot rename the partner.
                (f"update-{partner.lock}", "すべての課について変更する"),
                (_KEEP, "変更しない（この記録票だけの記載）"),
            ],
            coerce=lambda value: value != _KEEP,
            empty_value=None,
            required=False,
            help_text=render_to_string("records/_partner_update.html", {"changes": changes, "affected": affected}),
            error_messages={"invalid_choice": "相手方の台帳が更新されています。内容を確認し、改めて選択してください。"},
        )


def update_fields(sheets: Sequence[Sheet]) -> dict[str, PartnerUpdateField]:
    """Return form fields, by name, that ask whether to copy a record's new partner name or address to the register.

    Records that make the same change to the same partner share a field.
    """
    groups = defaultdict(list)
    for sheet in sheets:
        former = cast(Sheet | None, sheet.replaces)
        if former is None or (former.partner_name, former.partner_address) == (
            sheet.partner_name,
            sheet.partner_address,
        ):
            continue
        if former.partner and (details := new_details(sheet, former.partner)):
            groups[former.partner, details].append(sheet)
    return {
        f"updates_partner_{group[0].position}": PartnerUpdateField(partner, details, group)
        for (partner, details), group in groups.items()
    }
