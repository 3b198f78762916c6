"""The partner fields of the form with which the privacy office accepts a proposal."""

from collections import defaultdict
from typing import cast

from django import forms
from django.utils import timezone

from nerima_core.web.forms import StepForm
from registry.records.models import Partner, RecordVersion
from registry.records.partners.links import keeps_partner_link, new_partner, suggested_partner, with_partners
from registry.records.partners.names import PartnerIndex, partner_key
from registry.records.partners.periods import Sheet
from registry.records.partners.replacements import changes_partner
from registry.records.partners.update_questions import update_fields

_NEW = "new"
_NONE = "none"
_RESERVE = "reserves_partner"


class PartnerChoices:
    """A helper that adds the partner fields to a proposal's acceptance form and reads their answers.

    It adds a field for each partner name that is to be linked or updated in the partner register, and one checkbox for
    all undecided (未定) partners.
    """

    def __init__(self, form: StepForm, records: list[RecordVersion]) -> None:
        self.form = form
        sheets = with_partners(records)
        self.open = [sheet for sheet in sheets if sheet.partner_is_open]
        by_name = defaultdict(list)
        for sheet in sheets:
            if not (sheet.partner_is_open or keeps_partner_link(sheet)):
                by_name[partner_key(sheet.partner_name)].append(sheet)
        self.sheets = {f"partner_{number}": named for number, named in enumerate(by_name.values(), start=1)}
        for name, named in self.sheets.items():
            form.fields[name] = _partner_field(named[0], form.data.get(name, ""))
        self.updates = update_fields(sheets)
        form.fields |= self.updates
        form.optional_notes = form.optional_notes | dict.fromkeys(self.sheets, "")
        form.needed = form.needed | set(self.updates)
        if self.open:
            form.fields[_RESERVE] = forms.BooleanField(
                label="未定の相手方は、決まった後に変更の案件で確認する",
                required=False,
                help_text="チェックがなければ、所管課が名称を登録し、その通知が届きます。",
            )

    @property
    def fields(self) -> list[forms.BoundField]:
        return [self.form[name] for name in (*self.sheets, *self.updates, _RESERVE) if name in self.form.fields]

    def validate(self) -> None:
        """Add a form error unless the office has chosen whether a partner's stored name or address is to be updated.

        If the office links the records to another partner, no choice is needed and choosing the update is an error.
        """
        if self.form.errors:
            return
        partners = self._partners()
        for name, field in self.updates.items():
            is_linked = any(partners.get(sheet, field.partner) == field.partner for sheet in field.sheets)
            answer = self.form.cleaned_data[name]
            if is_linked and answer is None:
                self.form.add_error(name, "台帳を変更するかどうかを選択してください。")
            elif answer and not is_linked:
                self.form.add_error(
                    name, f"台帳を変更する場合は、相手方の台帳で「{field.partner}」を選択してください。"
                )

    def arguments(self) -> dict[str, object]:
        """Return the partner arguments of `accept_proposal`."""
        given = self.form.cleaned_data
        return {
            "partners": self._partners(),
            "reserved": self.open if given.get(_RESERVE) else [],
            "partner_updates": {sheet: given[name] for name, field in self.updates.items() for sheet in field.sheets},
        }

    def _partners(self) -> dict[Sheet, Partner | None]:
        given = self.form.cleaned_data
        return {
            sheet: _chosen(given[name], sheet) for name, named in self.sheets.items() if given[name] for sheet in named
        }


def _partner_field(sheet: Sheet, sent: str) -> forms.ChoiceField:
    """Build the select field that links the record to an entry of the partner register.

    `sent` is the field's submitted value, from a page that may be out of date.
    """
    suggested = suggested_partner(sheet)
    choices: list[tuple[object, object]] = [(_NONE, "登録しない（総称、個人、複数の団体）")]
    book = PartnerIndex()
    if (registered := book.find(sheet.partner_name)) is None:
        choices.insert(0, (_NEW, "新しい相手方として登録する"))
    elif sent == _NEW:  # `link_partner` reuses the partner that was registered after the page was opened.
        choices.insert(0, (_NEW, f"{registered}（登録済）"))
    today = timezone.localdate()
    partners = sorted(book.by_pk.values(), key=lambda partner: partner.name)
    known = [(partner.pk, partner.label_on(today)) for partner in partners]
    choices.append(("台帳にある相手方", known))
    if sent.isdecimal() and sent not in map(str, book.by_pk):
        # The chosen partner has been struck out. Without this option the browser would select the first choice instead.
        choices.insert(0, ("", "所管課の記載のとおり"))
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
    return f"所管課の回答：「{former.partner_name}」の名称の変更です。"


def _chosen(choice: str, sheet: Sheet) -> Partner | None:
    if choice == _NEW:
        return new_partner(sheet)
    return None if choice == _NONE else Partner.objects.get(pk=choice)
