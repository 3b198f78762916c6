"""Questions that a form shows only once they apply.

A choice reveals what follows it by the stylesheet alone (static/css/forms.css): its option carries numbers in
`data-asks`, and a later sibling of its field carries one of them in `data-asked`. Whether a text differs from the
stored one is beyond a stylesheet, so a `FollowUpField` is revealed by a script, or else by saving.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.forms.boundfield import BoundField

from nerima_core.common.row_fields import RowsFormField, RowsWidget

MOST_FOLLOW_UPS = 8  # the numbers that the stylesheet knows
_TYPED_INTO = (forms.TextInput, forms.Textarea, forms.NumberInput, forms.EmailInput, forms.URLInput)


class AskingWidget(forms.widgets.ChoiceWidget):
    """`asks` gives, for a choice's value, the numbers of the follow-ups that it reveals, separated by spaces."""

    asks: Mapping[str, str] = {}

    def create_option(self, name: str, value: object, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *args, **kwargs)
        if str(value) in self.asks:
            option["attrs"]["data-asks"] = self.asks[str(value)]
        return option


class AskingSelect(AskingWidget, forms.Select):
    """A select whose choices reveal follow-ups."""


class AskingRadios(AskingWidget, forms.RadioSelect):
    """Radio buttons whose choices reveal follow-ups. Those in `barred` cannot be chosen, and `rare` are folded."""

    barred: frozenset[str] = frozenset()
    rare: frozenset[str] = frozenset()

    def get_context(self, name: str, value: object, attrs: dict[str, Any] | None) -> dict[str, Any]:
        context = super().get_context(name, value, attrs)
        options = [option for _, group, _ in context["widget"]["optgroups"] for option in group]
        context["usual"] = [option for option in options if str(option["value"]) not in self.rare]
        context["rare"] = [option for option in options if str(option["value"]) in self.rare]
        context["has_rare_choice"] = any(option["selected"] for option in context["rare"])
        return context

    def fold(self, values: Iterable[str]) -> None:
        self.rare = frozenset(values)
        self.template_name = "ui/_choices_with_rare.html"

    def create_option(self, name: str, value: object, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *args, **kwargs)
        option["attrs"]["disabled"] = str(value) in self.barred
        return option


def keep_in_view_once_typed(field: forms.Field) -> None:
    """The stylesheet tells by a blank placeholder that a follow-up holds text, and then never hides it."""
    if isinstance(field.widget, _TYPED_INTO):
        field.widget.attrs["placeholder"] = " "


def is_typed(field: BoundField) -> bool:
    """Return whether it was sent with a text, which has kept its follow-up in view."""
    if isinstance(field.field, RowsFormField):
        return any(row.get(column.name) for row in field.data for column in field.field.columns if not column.choices)
    return isinstance(field.field.widget, _TYPED_INTO) and bool(str(field.data or "").strip())


def drop_answers(form: forms.BaseForm, fields: Iterable[BoundField]) -> None:
    """Before validation: the page had hidden these fields, so they are read as if nothing were chosen."""
    data = form.data.copy()  # type: ignore[attr-defined]
    for field in fields:
        widget = field.field.widget
        if isinstance(widget, _TYPED_INTO):
            continue
        names = widget.input_names(field.html_name) if isinstance(widget, RowsWidget) else [field.html_name]
        for name in names:
            data.pop(name, None)
        field.field.required = False
    form.data = data


@dataclass(frozen=True)
class RareHelp:
    """Help that stands folded under its field, behind the name of the `case` that it concerns."""

    case: str
    text: str


def with_rare_help[FieldType: forms.Field](field: FieldType, case: str, text: str) -> FieldType:
    vars(field)["rare_help"] = RareHelp(case, text)
    return field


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
        self.template_name = "ui/_follow_up.html"
        self.follows = " ".join(follows)
        self.applies = False


def require_answer(form: forms.BaseForm, name: str, question: str) -> None:
    """In `clean`, show the follow-up, and hold the form back until it is answered."""
    vars(form.fields[name])["applies"] = True
    if form.cleaned_data.get(name) == "":
        form.add_error(name, ValidationError(question, code="question"))
