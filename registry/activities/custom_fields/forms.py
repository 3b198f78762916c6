"""Adds the custom fields to the form of an activity, a file or a record."""

from copy import copy

from django import forms

from nerima_core.common import explicit_answers
from nerima_core.common.forms import ProjectModelForm
from nerima_core.history.conflicts import Difference
from nerima_core.web.forms import textarea_widget
from registry.activities.custom_fields import values
from registry.activities.models import CustomField, FiledVersion


def add_custom_fields(form: ProjectModelForm) -> None:
    """Add a form field for each custom field that applies to the form's version.

    A field that was defined after the page was opened is left out, so that it is neither required nor emptied.
    """
    version = form.instance
    for field in values.fields_of(version):
        if not form.is_bound or field.name in form.data or explicit_answers.was_asked(form, field.name):
            form.fields[field.name] = _form_field(field, version)
            form.initial[field.name] = field.value_in(version.custom_values)
    form.needed |= {field.name for field in values.required_fields(version)}


def _form_field(field: CustomField, version: values.Version) -> forms.Field:
    chosen = field.codes_in(version.custom_values)
    offered = [option for option in field.options if not option["is_retired"] or option["code"] in chosen]
    choices = [(option["code"], option["label"]) for option in offered]
    form_field: forms.Field
    if field.kind == CustomField.Kind.TEXT:
        form_field = forms.CharField(widget=textarea_widget(2))
    elif field.kind == CustomField.Kind.SINGLE:
        form_field = forms.ChoiceField(choices=[("", "未記入"), *choices], widget=forms.RadioSelect)
    else:
        form_field = forms.MultipleChoiceField(choices=choices, widget=forms.CheckboxSelectMultiple)
    form_field.label = field.label
    form_field.required = False
    form_field.help_text = field.hint
    if field.is_public:
        form_field.help_text += "（公表する項目です）"
    return explicit_answers.ask(form_field)


def custom_conflicts(form: forms.BaseForm, current: FiledVersion) -> list[Difference]:
    """Return the custom fields in which a stale form's input differs from the stored version."""
    typed = copy(current)
    values.fill(typed, form.cleaned_data)
    return values.differences(current, typed)
