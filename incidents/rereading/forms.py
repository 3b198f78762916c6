"""The checkboxes by which the office confirms that a possibly outdated text is still correct."""

from collections.abc import Sequence

from django import forms

from incidents.rereading.paper_marks import OutdatedSection, stamp_of
from nerima_core.web.forms import StepForm

REREAD = "reread"


class ConfirmationsField(forms.MultipleChoiceField):
    """Optional checkboxes that confirm warnings.

    Each value identifies the warning shown, and the service validates it.
    """

    def __init__(self, label: str, choices: Sequence[tuple[str, str]], help_text: str = "") -> None:
        widget = forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"})
        super().__init__(label=label, choices=choices, widget=widget, required=False, help_text=help_text)

    def valid_value(self, value: object) -> bool:
        """Accept any value: the user may have ticked a warning and also rewritten its text, so the choice is gone."""
        return True


def add_reread_checkbox(form: StepForm, marks: Sequence[OutdatedSection]) -> None:
    """Add one checkbox at the top of a draft's form to confirm all its outdated texts, if there are any `marks`."""
    if not marks:
        return
    labels = "".join(dict.fromkeys(f"「{mark.label}」" for mark in marks))
    choice = (stamp_of(marks), f"{labels}の文は、現在の事実でもこの記載で正しい")
    # The texts are quoted in full, because their own fields may be folded away or on another page.
    quotes = "".join(f"「{line}」" for mark in marks for line in mark.lines)
    field = ConfirmationsField("読み直しが必要な文", [choice], f"{quotes}　正しくない場合は、編集で文を改めます。")
    form.fields = {REREAD: field} | form.fields
    form.needed = form.needed | {REREAD}
