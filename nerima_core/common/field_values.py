"""Renders the values of a form's fields as readable text, whether or not they are valid."""

from collections.abc import Iterable
from copy import copy
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.choices import flatten_choices

from nerima_core.common.row_fields import RowsFormField


def display_text(field: BoundField) -> str:
    """Return the field's value as readable text, with labels for choices and one line per row of a table."""
    value = field.value()
    if isinstance(field.field, RowsFormField):
        columns = field.field.columns
        rows = ["　".join(filter(None, (column.shown(row).strip() for column in columns))) for row in value or []]
        return "\n".join(filter(None, rows))
    words = [_choice_label(field, one) for one in (value if isinstance(value, list) else [value])]
    return "、".join(filter(None, words))


def comparable_text(field: BoundField) -> str:
    """Return the field's value as readable text, normalized for comparison.

    A checkbox is described as checked or unchecked, a file gives "", and line breaks become LF.
    """
    if isinstance(field.field, forms.FileField):
        return ""
    if isinstance(field.field, forms.BooleanField):
        return "チェックあり" if field.value() not in (None, False, "", "False") else "チェックなし"
    return "\n".join(display_text(field).strip().splitlines())


def typed_in(form: forms.BaseForm) -> list[tuple[str, str]]:
    """Return `(label, text)` for each visible field that the user filled in or changed.

    This lets users copy their input when the form can no longer be saved.
    """
    texts = [(field, _typed_text(field)) for field in form if not field.is_hidden]
    return [(str(field.label), text) for field, text in texts if text and not _is_as_opened(field, text)]


def _is_as_opened(field: BoundField, text: str) -> bool:
    """Return whether the field was submitted with its initial text."""
    unbound = copy(field.form)
    unbound.is_bound = False
    return field.form.is_bound and text == _typed_text(field.field.get_bound_field(unbound, field.name))


def _typed_text(field: BoundField) -> str:
    """Return the field's input as readable text, or "" for an empty choice or an unchecked checkbox."""
    value = field.value()
    if isinstance(field.field, RowsFormField):
        rows = [row_text((column.label, column.shown(row)) for column in field.field.columns) for row in value or []]
        return "\n".join(filter(None, rows))
    is_unticked = isinstance(field.field, forms.BooleanField) and not value
    return "" if is_unticked or value == "" else comparable_text(field)


def row_text(cells: Iterable[tuple[str, str]]) -> str:
    """Format a table row's `(column, text)` pairs as one line of 「column：text」, skipping empty cells."""
    return "　".join(f"{column}：{text.strip()}" for column, text in cells if text.strip())


def _choice_label(field: BoundField, value: Any) -> str:
    """Return the label of the field's choice `value`, or else the value as a string; "" for None."""
    if value is None:
        return ""
    choices: Any = getattr(field.field, "choices", None) or ()
    pairs: list[tuple[Any, Any]] = list(flatten_choices(choices))
    return next((str(label) for code, label in pairs if str(code) == str(value)), str(value))
