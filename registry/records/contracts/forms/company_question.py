"""Asks whoever changes a contractor's name whether it is still the same company."""

from django import forms

from registry.records.contracts.companies import SAME, is_known_name
from registry.records.interview.script import questions
from registry.records.models import OutsourcingVersion

FIELD = "same_company"


class CompanyField(forms.ChoiceField):
    """The user has not seen it before, so the page shows a question and not a mistake."""

    def validate(self, value: str) -> None:
        if not value:
            raise forms.ValidationError("名称が変わっています。どちらかを選択してください。", code="question")
        super().validate(value)


def ask_company(form: forms.BaseForm, saved: OutsourcingVersion, help_text: str) -> None:
    """Add the question after the name, once the form was sent with a name that is not known to mean `saved`'s."""
    renamed = OutsourcingVersion(partner_name=str(form.data.get("partner_name", "")).strip())
    if not (saved.partner_name and renamed.partner_name) or renamed.partner_is_open:
        return
    if is_known_name(saved, renamed.partner_name):
        return
    names = list(form.fields)
    form.fields[FIELD] = CompanyField(
        label=f"「{renamed.partner_name}」は、「{saved.partner_name}」と同じ事業者ですか",
        choices=[(code, choice.label) for code, choice in questions()["company"].choices.items()],
        widget=forms.RadioSelect({"class": "boxes-v"}),
        help_text=help_text,
    )
    form.order_fields([*names[: names.index("partner_name") + 1], FIELD])


def company_answer(form: forms.BaseForm) -> bool | None:
    """Return whether it is the same company; None where the name is not new."""
    answer = form.cleaned_data.get(FIELD)
    return answer == SAME if answer else None
