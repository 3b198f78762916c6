"""Converts between a setting's exclusive end date (`valid_to`) and the inclusive last day that users see and enter."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.db.models import Model

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import WardBoundField
from nerima_core.common.wareki import format_date

STORED = "valid_to"
ASKED = "last_day"
_DAY = timedelta(days=1)
_LABELS = {
    "assignment": "担当の最終日",
    "department": "存続の最終日",
    "designation": "指定の最終日",
    "organhead": "在任の最終日",
    "sheetlayout": "使用の最終日",
}


def last_day_label(model: type[Model]) -> str:
    return _LABELS.get(str(model._meta.model_name), "適用の最終日")


def last_day(valid_to: date | None) -> date | None:
    return valid_to - _DAY if valid_to else None


def last_day_text(valid_to: date | None) -> str:
    return format_date(valid_to - _DAY) if valid_to else ""


def short_last_day(valid_to: date | None) -> str:
    """Return the day before `valid_to` in the short format for lists (R4.3.31), or "" for None."""
    return format_date(valid_to - _DAY, "short") if valid_to else ""


class _LastDayBoundField(WardBoundField):
    def __init__(self, form: forms.BaseForm, field: forms.Field, name: str) -> None:
        super().__init__(form, field, name)
        self.html_name = form.add_prefix(ASKED)


class LastDayField(WholeDateField):
    """A date input for a period's inclusive last day, which cleans to the exclusive `valid_to`.

    The form knows it as `valid_to`, so that model validation applies. Its HTML name is `last_day`.
    """

    bound_field_class = _LastDayBoundField

    def prepare_value(self, value: object) -> object:
        return last_day_text(value) if isinstance(value, date) else value

    def clean(self, value: object) -> date | None:
        day: date | None = super().clean(value)
        return day + _DAY if day else None


class LastDayForm(forms.BaseForm):
    """A form mixin that can replace the exclusive `valid_to` field with an input for the period's last day."""

    def ask_last_day(self, model: type[Model]) -> None:
        if stored := self.fields.get(STORED):
            self.fields[STORED] = LastDayField(
                label=last_day_label(model),
                required=stored.required,
                widget=forms.TextInput(stored.widget.attrs),
                help_text="この日を含みます。",
            )

    def clean(self) -> dict[str, Any] | None:
        """Reject a last day before the first day, because the model's own error message refers to the exclusive end."""
        first_day = self.cleaned_data.get("valid_from", self.initial.get("valid_from"))
        day_after = self.cleaned_data.get(STORED)
        if isinstance(first_day, date) and day_after and day_after <= first_day:
            label = self.fields[STORED].label
            self.add_error(STORED, f"{label}は、初日（{format_date(first_day)}）以後の日にしてください。")
        return super().clean()
