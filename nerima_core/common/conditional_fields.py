"""Follow-up questions that a form shows only when they apply.

A choice reveals its follow-ups by CSS alone (static/css/forms.css): its option lists numbers in `data-asks`, and a
later sibling of its field has one of them in `data-asked`. CSS cannot detect that a text differs from the stored one,
so a `FollowUpField` is revealed by a script, or else when the form is submitted.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.forms.boundfield import BoundField

from nerima_core.common.row_fields import RowsFormField, RowsWidget

MOST_FOLLOW_UPS = 8  # the stylesheet has rules for this many follow-up numbers
_TYPED_INTO = (forms.TextInput, forms.Textarea, forms.NumberInput, forms.EmailInput, forms.URLInput)


class AskingWidget(forms.widgets.ChoiceWidget):
    """A choice widget whose options reveal follow-up fields.

    `asks` maps a choice's value to the space-separated numbers of the follow-ups that it reveals.
    """

    asks: Mapping[str, str] = {}

    def create_option(self, name: str, value: object, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *args, **kwargs)
        if str(value) in self.asks:
            option["attrs"]["data-asks"] = self.asks[str(value)]
        return option


class AskingSelect(AskingWidget, forms.Select):
    """A select widget whose choices reveal follow-up fields."""


class AskingRadios(AskingWidget, forms.RadioSelect):
    """Radio buttons whose choices reveal follow-up fields.

    Values in `barred` are disabled, and `rare` ones collapsed.
    """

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
    """Give a text input a blank placeholder, which lets the CSS keep a follow-up field visible once it
    contains text.
    """
    if isinstance(field.widget, _TYPED_INTO):
        field.widget.attrs["placeholder"] = " "


def has_entered_text(field: BoundField) -> bool:
    """Return whether the field was submitted with free text in it, which keeps a follow-up field visible."""
    if isinstance(field.field, RowsFormField):
        return any(row.get(column.name) for row in field.data for column in field.field.columns if not column.choices)
    return isinstance(field.field.widget, _TYPED_INTO) and bool(str(field.data or "").strip())


def drop_answers(form: forms.BaseForm, fields: Iterable[BoundField]) -> None:
    """Remove the submitted choices of `fields`, which the page had hidden, and make those fields optional.

    Text inputs are left alone. Call this before validation.
    """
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
    """Collapsed help text under a field, for a rare situation. `case` names the situation and serves as the heading."""

    case: str
    text: str


def with_rare_help[FieldType: forms.Field](field: FieldType, case: str, text: str) -> FieldType:
    vars(field)["rare_help"] = RareHelp(case, text)
    return field


class FollowUpField(forms.ChoiceField):
    """A radio question that is hidden until one of the fields in `follows` changes.

    A script reveals it at once; without JavaScript, submitting the form does. Each entry of `follows` is a field name,
    or `name=value` if only a change to that value counts.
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
    """Reveal the follow-up field `name`, and add `question` as its error if it is unanswered. Call this in `clean`."""
    vars(form.fields[name])["applies"] = True
    if form.cleaned_data.get(name) == "":
        form.add_error(name, ValidationError(question, code="question"))
