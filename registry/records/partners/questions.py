"""Asks whoever changes a partner's name whether it is another partner."""

from typing import cast

from django import forms

from nerima_core.common.forms import WardModelForm
from nerima_core.web.interview import CHIPS
from registry.records.models import OutsourcingVersion
from registry.records.partners.changes import PartnerChange, changes_partner, has_partner_values, is_known_name
from registry.records.partners.names import is_same_name
from registry.records.partners.periods import Sheet

FIELD = "partner_change"


class PartnerChangeField(forms.ChoiceField):
    """It is needed only with a new name, so the page shows a question and not a mistake."""

    widget = forms.RadioSelect(CHIPS)
    is_needed = False
    has_former_name = False

    def validate(self, value: str) -> None:
        if self.is_needed and not value:
            raise forms.ValidationError("名称が変わっています。該当するものを選択してください。", code="question")
        if self.has_former_name and value == PartnerChange.ANOTHER:
            raise forms.ValidationError("名称が変更前と同じです。新しい相手方の名称を入力してください。")
        super().validate(value)


def ask_in_sheet(form: WardModelForm, sheet: Sheet) -> bool:
    """Add the question where its answer decides something, and return whether it does. A 変更 starts on `sheet`."""
    if not (sheet.valid_from or sheet.is_change):
        if has_partner_values(sheet):
            _ask_again(form, sheet, PartnerChange.RESPELT, "別の相手方には、入力済みの住所などを引き継ぎません。")
        return FIELD in form.fields
    former = sheet if sheet.valid_from else cast(Sheet, sheet.replaces)
    if former.partner_is_open:
        return False
    choices = [PartnerChange.ANOTHER, PartnerChange.SAME]
    if sheet != former and changes_partner(sheet) and not sheet.partner_is_open:
        choices.append(PartnerChange.RESPELT)
    field = PartnerChangeField(
        label="変更の内容",
        choices=[(choice.value, choice.label) for choice in choices],
        required=False,
        help_text=f"現在：{former.partner_name}　{former.partner_address}".strip(),
    )
    field.has_former_name = is_same_name(_typed_name(form), former.partner_name)
    field.is_needed = not field.has_former_name and _has_new_name(form, sheet)
    form.fields[FIELD] = field
    form.optional_notes = form.optional_notes | {FIELD: "名称を変更する場合は必須"}
    return True


def ask_in_correction(form: forms.BaseForm, sheet: Sheet) -> None:
    advice = "途中から別の相手方に替わった場合は、正誤ではなく、変更の案件を作成してください。"
    _ask_again(form, sheet, PartnerChange.SAME, advice)


def _ask_again(form: forms.BaseForm, sheet: Sheet, same: PartnerChange, help_text: str) -> None:
    """Add the question after the name, once the form was sent with a new one."""
    if not _has_new_name(form, sheet):
        return
    field = PartnerChangeField(
        label=f"「{_typed_name(form)}」は、「{sheet.partner_name}」と同じ相手方ですか",
        choices=[(PartnerChange.ANOTHER.value, "別の相手方"), (same.value, "同じ相手方（誤記の訂正など）")],
        help_text=help_text,
    )
    field.is_needed = True
    names = list(form.fields)
    form.fields[FIELD] = field
    form.order_fields([*names[: names.index("partner_name") + 1], FIELD])


def _typed_name(form: forms.BaseForm) -> str:
    return str(form.data.get("partner_name", "")).strip()


def _has_new_name(form: forms.BaseForm, sheet: Sheet) -> bool:
    name = _typed_name(form)
    if not (name and sheet.partner_name) or sheet.partner_is_open:
        return False
    return not (OutsourcingVersion(partner_name=name).partner_is_open or is_known_name(sheet, name))


def partner_answer(form: forms.BaseForm) -> str:
    return str(form.cleaned_data.get(FIELD, ""))
