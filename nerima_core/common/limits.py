"""The limit of every typed or imported text that has none of its own (docs/limits.md)."""

from typing import Any

from django import forms
from django.core.validators import MaxLengthValidator
from django.db import models

from nerima_core.common.text import strip_invisible

MAX_TEXT = 10_000  # characters; the time of a print grows faster than its text


class DefaultLimit(MaxLengthValidator):
    """At most MAX_TEXT characters. A longer text that is `stored` already may stay as it is."""

    def __init__(self, label: str, stored: Any) -> None:
        label = label.replace("%", "%%")  # Django puts values into the message
        super().__init__(MAX_TEXT, f"{label}は{MAX_TEXT}文字以内で入力してください（現在%(show_value)d文字です）。")
        self.stored = _normalized(stored) if isinstance(stored, str) else None

    def __call__(self, value: Any) -> None:
        if isinstance(value, str) and _normalized(value) != self.stored:
            super().__call__(_normalized(value))


def limit_texts(form: Any) -> None:
    """Give each text field of `form` without a limit the default one."""
    for name, field in form.fields.items():
        if isinstance(field, forms.CharField) and not has_limit(field):
            stored = form.get_initial_for_field(field, name)
            field.validators = [*field.validators, DefaultLimit(str(field.label or name), stored)]


def has_limit(field: forms.Field) -> bool:
    """Whether `field` refuses a text for its length."""
    return any(isinstance(validator, MaxLengthValidator) for validator in field.validators)


def holds_overlong_text(row: models.Model) -> bool:
    """Whether `row` was stored with a text that would be refused today."""
    return any(isinstance(value, str) and len(value) > MAX_TEXT for value in vars(row).values())


def _normalized(text: str) -> str:
    return strip_invisible(text).strip()
