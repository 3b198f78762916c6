"""Questions about an outside event or a verdict, which a page serves with nothing chosen.

An unanswered radio button posts nothing, and neither does a program that was written before the question existed.
The page therefore posts a marker beside the field. With the marker the answer is required; without it the field keeps
its own `required`, and the form or the service its released default.
"""

from typing import Any, TypeVar

from django import forms
from django.forms.boundfield import BoundField
from django.utils.html import format_html
from django.utils.safestring import SafeString

FieldType = TypeVar("FieldType", bound=forms.Field)


def ask(field: FieldType, *, required: bool = True) -> FieldType:
    """Make the page post the field's marker. With `required=False`, the form's `clean` decides by `was_asked`."""
    vars(field)["requires_answer"] = required
    return field


def question(label: str, choices: object, *, required: bool = True, help_text: str = "") -> forms.ChoiceField:
    """Return radio buttons with nothing chosen. A POST without the marker may omit them, which cleans to ""."""
    options: dict[str, Any] = {"label": label, "choices": choices, "help_text": help_text}
    widget = forms.RadioSelect(attrs={"class": "boxes choice-cards"})
    return ask(forms.ChoiceField(required=False, widget=widget, **options), required=required)


class YesOrNoField(forms.Field):
    """Two radio buttons stand in place of a tick box, whose released values keep their meaning."""

    def clean(self, value: object) -> bool:
        if self.required and value in self.empty_values:
            raise forms.ValidationError(f"{self.label}を選択してください。", code="required")
        return bool(forms.BooleanField().to_python(value))


def yes_or_no(label: str, *, yes: str, no: str) -> YesOrNoField:
    """Return a question for a verdict that an unticked box would give silently."""
    widget = forms.RadioSelect(attrs={"class": "boxes choice-cards"}, choices=[("False", no), ("True", yes)])
    return ask(YesOrNoField(label=label, required=False, widget=widget))


def was_asked(form: forms.BaseForm, name: str) -> bool:
    """Return whether the POST comes from a page that showed this question."""
    return _marker_name(form.add_prefix(name)) in form.data


def requires_answer(field: forms.Field) -> bool:
    return bool(getattr(field, "requires_answer", False))


def waive_answer(field: forms.Field) -> None:
    if requires_answer(field):
        ask(field, required=False)


def require_answers(form: forms.BaseForm) -> None:
    for name, field in form.fields.items():
        if requires_answer(field) and was_asked(form, name):
            field.required = True


def marker(bound_field: BoundField) -> SafeString:
    if not hasattr(bound_field.field, "requires_answer") or bound_field.is_hidden:
        return SafeString()
    return format_html('<input type="hidden" name="{}" value="1">', _marker_name(bound_field.html_name))


def served_values(form: forms.BaseForm) -> dict[str, object]:
    """Return what the form's page would post untouched, with its markers."""
    values = {field.html_name: field.value() for field in form}
    return values | {_marker_name(field.html_name): "1" for field in form if marker(field)}


def _marker_name(html_name: str) -> str:
    return f"{html_name}-asked"
