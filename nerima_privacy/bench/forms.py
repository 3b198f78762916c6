"""入力の再現: what a browser sends when a form is sent as it was opened."""

from typing import Any

from django.forms import BaseForm, ModelForm, modelform_factory

from registry.records.models import RecordVersion


def admin_form_data(record: RecordVersion) -> dict[str, Any]:
    """The fields of the plain admin's change page."""
    form: type[ModelForm] = modelform_factory(type(record), fields="__all__")
    return as_sent(form(instance=record))


def as_sent(form: BaseForm) -> dict[str, Any]:
    values = {bound.html_name: bound.value() for bound in form}
    return {name: value for name, value in values.items() if value is not None and value is not False}
