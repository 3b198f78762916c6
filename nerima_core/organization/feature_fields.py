"""Hides the form fields of a feature that is switched off. They are not removed, so that their values are kept."""

import re

from django import forms

from nerima_core.organization.features import disabled_terms_in, is_on


def hide_links(form: forms.BaseForm, *names: str) -> None:
    """Hide the named optional fields that link to another register, if that register's feature is off.

    A field with a value stays visible, so that it can be corrected.
    """
    for name in names:
        field = form.fields[name]
        if not (is_on(name) or form.data.get(form.add_prefix(name)) or form.get_initial_for_field(field, name)):
            field.widget = field.hidden_widget()


def hide_settings(form: forms.ModelForm) -> None:
    """Hide the form's fields that belong to a switched-off feature, and drop the help sentences that mention one.

    A feature owns such a field under the name `model.field`.
    """
    for name, field in form.fields.items():
        if not is_on(f"{form.instance._meta.model_name}.{name}"):
            field.widget = field.hidden_widget()
        elif disabled_terms_in(field.help_text):
            sentences = re.split("(?<=。)", str(field.help_text))
            field.help_text = "".join(one for one in sentences if not disabled_terms_in(one))
