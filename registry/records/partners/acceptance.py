"""What the office settles about partners when it accepts a proposal."""

from collections import defaultdict
from typing import cast

from django import forms
from django.utils import timezone

from nerima_core.web.forms import StepForm
from registry.records.models import Partner, RecordVersion
from registry.records.partners.changes import changes_partner
from registry.records.partners.links import keeps_link, new_partner, suggested_partner, with_partners
from registry.records.partners.names import PartnerBook, partner_key
from registry.records.partners.periods import Sheet

_NEW = "new"
_NONE = "none"
_RESERVE = "reserves_partner"


class PartnerChoices:
    """Adds to `form` one field for each name that is to be linked, and one for all that are 未定."""

    def __init__(self, form: StepForm, records: list[RecordVersion]) -> None:
        self.form = form
        sheets = with_partners(records)
        self.open = [sheet for sheet in sheets if sheet.partner_is_open]
        by_name = defaultdict(list)
        for sheet in sheets:
            if not (sheet.partner_is_open or keeps_link(sheet)):
                by_name[partner_key(sheet.partner_name)].append(sheet)
        self.sheets = {f"partner_{number}": named for number, named in enumerate(by_name.values(), start=1)}
        for name, named in self.sheets.items():
            form.fields[name] = _partner_field(named[0])
        form.optional_notes = form.optional_notes | dict.fromkeys(self.sheets, "")
        if self.open:
            form.fields[_RESERVE] = forms.BooleanField(
                label="未定の相手方は、決まった後に変更の案件で確認する",
                required=False,
                help_text="チェックがなければ、所管課が名称を登録し、その通知が届きます。",
            )

    @property
    def fields(self) -> list[forms.BoundField]:
        return [self.form[name] for name in (*self.sheets, _RESERVE) if name in self.form.fields]

    def arguments(self) -> dict[str, object]:
        """Return those of `accept_proposal`."""
        given = self.form.cleaned_data
        partners = {
            sheet: _chosen(given[name], sheet) for name, named in self.sheets.items() if given[name] for sheet in named
        }
        return {"partners": partners, "reserved": self.open if given.get(_RESERVE) else []}


def _partner_field(sheet: Sheet) -> forms.ChoiceField:
    suggested = suggested_partner(sheet)
    choices: list[tuple[object, object]] = [(_NONE, "登録しない（総称、個人、複数の団体）")]
    book = PartnerBook()
    if book.find(sheet.partner_name) is None:
        choices.insert(0, (_NEW, "新しい相手方として登録する"))
    today = timezone.localdate()
    partners = sorted(book.by_pk.values(), key=lambda partner: partner.name)
    known = [(partner.pk, partner.label_on(today)) for partner in partners]
    choices.append(("台帳にある相手方", known))
    return forms.ChoiceField(
        label=f"相手方の台帳（{sheet.partner_name}）",
        choices=choices,
        initial=(suggested.pk or _NEW) if suggested else _NONE,
        required=False,
        help_text=_answer_of_department(sheet),
    )


def _answer_of_department(sheet: Sheet) -> str:
    former = cast(Sheet | None, sheet.replaces)
    if former is None or former.partner_is_open:
        return ""
    if changes_partner(sheet):
        return f"所管課の回答：「{former.partner_name}」とは別の相手方です。"
    return f"所管課の回答：「{former.partner_name}」の名称の変更です。同じ相手方を選択すると、台帳の名称も変わります。"


def _chosen(choice: str, sheet: Sheet) -> Partner | None:
    if choice == _NEW:
        return new_partner(sheet)
    return None if choice == _NONE else Partner.objects.get(pk=choice)
