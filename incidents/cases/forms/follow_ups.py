"""Questions that apply only once another field of the form was changed."""

from collections.abc import Sequence

from django import forms
from django.core.exceptions import ValidationError


class FollowUpField(forms.ChoiceField):
    """The page's script shows it as soon as a field that it `follows` changes. Without script, saving does.

    Each of `follows` is a field's name, or `name=value` where only a change to that value counts.
    """

    def __init__(self, label: str, choices: Sequence[tuple[str, str]], follows: Sequence[str], help_text: str) -> None:
        super().__init__(
            label=label,
            choices=choices,
            required=False,
            widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
            help_text=help_text,
        )
        self.template_name = "incidents/_follow_up.html"
        self.follows = " ".join(follows)
        self.applies = False


def require_answer(form: forms.BaseForm, name: str, question: str) -> None:
    """In `clean`, show the follow-up, and hold the form back until it is answered."""
    vars(form.fields[name])["applies"] = True
    if form.cleaned_data.get(name) == "":
        form.add_error(name, ValidationError(question, code="question"))
