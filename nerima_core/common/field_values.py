"""入力らんの文字: what stands in the boxes of a form, right or wrong, as a person reads it."""

from collections.abc import Iterable
from copy import copy
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.choices import flatten_choices

from nerima_core.common.row_fields import RowsFormField


def text_in(field: BoundField) -> str:
    """What stands in a box: labels of choices, a row a line."""
    value = field.value()
    if isinstance(field.field, RowsFormField):
        columns = field.field.columns
        rows = ["　".join(filter(None, (column.shown(row).strip() for column in columns))) for row in value or []]
        return "\n".join(filter(None, rows))
    words = [_words(field, one) for one in (value if isinstance(value, list) else [value])]
    return "、".join(filter(None, words))


def one_text(field: BoundField) -> str:
    """As `text_in`, fit to be compared: whether a lone box is ticked, no file, line ends of one kind."""
    if isinstance(field.field, forms.FileField):
        return ""
    if isinstance(field.field, forms.BooleanField):
        return "チェックあり" if field.value() not in (None, False, "", "False") else "チェックなし"
    return "\n".join(text_in(field).strip().splitlines())


def typed_in(form: forms.BaseForm) -> list[tuple[str, str]]:
    """Label and text of every box in which something was typed, to be copied where it can no longer be saved."""
    texts = [(field, _typed_text(field)) for field in form if not field.is_hidden]
    return [(str(field.label), text) for field, text in texts if text and not _is_as_opened(field, text)]


def _is_as_opened(field: BoundField, text: str) -> bool:
    """Whether a box was sent with the text that it opens with."""
    unbound = copy(field.form)
    unbound.is_bound = False
    return field.form.is_bound and text == _typed_text(field.field.get_bound_field(unbound, field.name))


def _typed_text(field: BoundField) -> str:
    """Nothing for a choice that was not made or a box that was not ticked."""
    value = field.value()
    if isinstance(field.field, RowsFormField):
        rows = [row_text((column.label, column.shown(row)) for column in field.field.columns) for row in value or []]
        return "\n".join(filter(None, rows))
    is_unticked = isinstance(field.field, forms.BooleanField) and not value
    return "" if is_unticked or value == "" else one_text(field)


def row_text(cells: Iterable[tuple[str, str]]) -> str:
    """A table's row in one line: each cell that is filled, behind the name of its column."""
    return "　".join(f"{column}：{text.strip()}" for column, text in cells if text.strip())


def _words(field: BoundField, value: Any) -> str:
    """The label of a choice, else the value as typed."""
    if value is None:
        return ""
    choices: Any = getattr(field.field, "choices", None) or ()
    pairs: list[tuple[Any, Any]] = list(flatten_choices(choices))
    return next((str(label) for code, label in pairs if str(code) == str(value)), str(value))
