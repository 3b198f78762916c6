"""Form fields that a module owns. They are hidden while it is off, not dropped, so that their values are kept."""

import re

from django import forms

from nerima_core.organization.features import is_on, words_off_in


def hide_links(form: forms.BaseForm, *names: str) -> None:
    """For optional fields that name an entry of another register. One with a value stays, so it can be corrected."""
    for name in names:
        field = form.fields[name]
        if not (is_on(name) or form.data.get(form.add_prefix(name)) or form.get_initial_for_field(field, name)):
            field.widget = field.hidden_widget()


def hide_settings(form: forms.ModelForm) -> None:
    """The fields owned as `model.field`, and the sentences of other fields' help that name a module that is off."""
    for name, field in form.fields.items():
        if not is_on(f"{form.instance._meta.model_name}.{name}"):
            field.widget = field.hidden_widget()
        elif words_off_in(field.help_text):
            sentences = re.split("(?<=。)", str(field.help_text))
            field.help_text = "".join(one for one in sentences if not words_off_in(one))
