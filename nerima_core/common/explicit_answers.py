"""Form fields with no preselected answer, for questions about outside events or decisions."""

from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.html import format_html
from django.utils.safestring import SafeString


def question(label: str, choices: object, *, required: bool = True, help_text: str = "") -> forms.ChoiceField:
    """Return a choice field shown as radio buttons, with none preselected."""
    options: dict[str, Any] = {"label": label, "choices": choices, "help_text": help_text}
    widget = forms.RadioSelect(attrs={"class": "boxes choice-cards"})
    return forms.ChoiceField(required=required, widget=widget, **options)


class YesOrNoField(forms.Field):
    """A boolean field shown as two radio buttons.

    Unlike in a BooleanField, "no" is a valid answer when it is required.
    """

    def clean(self, value: object) -> bool:
        if self.required and value in self.empty_values:
            raise forms.ValidationError(f"{self.label}を選択してください。", code="required")
        return bool(forms.BooleanField().to_python(value))


def yes_or_no(label: str, *, yes: str, no: str) -> YesOrNoField:
    """Return a required yes/no radio field, for a decision that an unchecked checkbox would make unnoticed."""
    widget = forms.RadioSelect(attrs={"class": "boxes choice-cards"}, choices=[("False", no), ("True", yes)])
    return YesOrNoField(label=label, widget=widget)


def ask[FieldType: forms.Field](field: FieldType) -> FieldType:
    """Make the field render a hidden marker input, so that `was_asked` can tell whether the page showed it.

    Use it for a field that may be added after the page was opened: an unchecked checkbox posts nothing by itself.
    """
    vars(field)["has_marker"] = True
    return field


def was_asked(form: forms.BaseForm, name: str) -> bool:
    """Return whether the submitted data comes from a page that showed the field `name`, judging by its
    hidden marker.
    """
    return _marker_name(form.add_prefix(name)) in form.data


def marker(bound_field: BoundField) -> SafeString:
    if not hasattr(bound_field.field, "has_marker") or bound_field.is_hidden:
        return SafeString()
    return format_html('<input type="hidden" name="{}" value="1">', _marker_name(bound_field.html_name))


def served_values(form: forms.BaseForm) -> dict[str, object]:
    """Return the data that the form's page would post if left unchanged, including the hidden marker inputs."""
    values = {field.html_name: field.value() for field in form}
    return values | {_marker_name(field.html_name): "1" for field in form if marker(field)}


def _marker_name(html_name: str) -> str:
    return f"{html_name}-asked"
