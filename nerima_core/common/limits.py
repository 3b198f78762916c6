"""The default length limit for entered or imported text that has no limit of its own (docs/limits.md)."""

from typing import Any

from django import forms
from django.core.validators import MaxLengthValidator
from django.db import models

from nerima_core.common.text import strip_invisible

MAX_TEXT = 10_000  # characters; printing time grows faster than the length of the text


class DefaultLimit(MaxLengthValidator):
    """A validator that allows at most MAX_TEXT characters, unless the text equals the one already `stored`."""

    def __init__(self, label: str, stored: Any) -> None:
        label = label.replace("%", "%%")  # Django formats the message with %
        super().__init__(MAX_TEXT, f"{label}は{MAX_TEXT}文字以内で入力してください（現在%(show_value)d文字です）。")
        self.stored = _normalized(stored) if isinstance(stored, str) else None

    def __call__(self, value: Any) -> None:
        if isinstance(value, str) and _normalized(value) != self.stored:
            super().__call__(_normalized(value))


def limit_texts(form: Any) -> None:
    """Add the default length limit to each text field of `form` that has no limit."""
    for name, field in form.fields.items():
        if isinstance(field, forms.CharField) and not has_limit(field):
            stored = form.get_initial_for_field(field, name)
            field.validators = [*field.validators, DefaultLimit(str(field.label or name), stored)]


def has_limit(field: forms.Field) -> bool:
    """Return whether the field has a maximum length validator."""
    return any(isinstance(validator, MaxLengthValidator) for validator in field.validators)


def has_overlong_text(row: models.Model) -> bool:
    """Return whether any text attribute of the row is longer than MAX_TEXT."""
    return any(isinstance(value, str) and len(value) > MAX_TEXT for value in vars(row).values())


def _normalized(text: str) -> str:
    return strip_invisible(text).strip()
