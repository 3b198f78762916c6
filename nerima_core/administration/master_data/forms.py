"""The forms of the master data pages, built from each master's model and optional form class."""

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.utils import timezone

from nerima_core.administration.master_data.registry import Master
from nerima_core.administration.master_data.services import lock_of
from nerima_core.common.forms import WardFormMixin
from nerima_core.common.inclusive_end_dates import LastDayForm
from nerima_core.organization.edit_effects import CONFIRMED, ConfirmingForm
from nerima_core.organization.feature_fields import hide_settings
from nerima_core.organization.features import is_on
from nerima_core.web.forms import form_field_for

REASON = "change_reason"  # the same field name as in the admin's forms
_LAST = ("position", "valid_from", "valid_to", "source_note", REASON, CONFIRMED)


class MasterForm(WardFormMixin, LastDayForm, ConfirmingForm):
    """The base form for a master row, with optimistic locking. Editing an existing row requires a reason."""

    SECTIONS = ()  # selects the two-column layout
    master: Master
    shown: Sequence[str] = ()  # if set, the form has only these fields

    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ask_last_day(type(self.instance))
        if self.shown:
            self.fields = {name: self.fields[name] for name in (*self.shown, "lock", CONFIRMED)}
            self.fields["valid_to"].required = True
            self.fields["valid_to"].help_text = "この日まで適用します。この日までの記録には影響しません。"
        if not self.is_bound:
            self.initial["lock"] = lock_of(self.instance)
        if self.instance.pk is not None:
            self.fields[REASON] = forms.CharField(label="変更の理由", help_text="変更履歴に記録されます。")
        self.explain_fallbacks()
        hide_settings(self)
        for name, field in self.fields.items():
            if isinstance(field, forms.ChoiceField) and isinstance(field.widget, forms.Select):
                self._prepare_select(name, field)
        self.order_fields([*(name for name in self.fields if name not in _LAST), *_LAST])

    @cached_property
    def fallbacks(self) -> dict[str, str]:
        """A dict from each empty field of the row to the fallback text that applies today in its place."""
        if self.master.fallbacks is None or self.shown:
            return {}
        texts = self.master.fallbacks(timezone.localdate())
        return {name: text for name, text in texts.items() if text and not getattr(self.instance, name)}

    def explain_fallbacks(self) -> None:
        for name, text in self.fallbacks.items():
            self.fields[name].help_text = f"現在の内容：{text}"

    @property
    def first_fields(self) -> list[forms.BoundField]:
        """The fields that web/_sections.html shows before any section: here, all visible fields."""
        return self.visible_fields()

    def add_error(self, field: str | None, error: Any) -> None:
        """Add the error, turning it into a non-field error if its field is not on this form."""
        if isinstance(error, ValidationError) and hasattr(error, "error_dict"):
            for name, errors in error.error_dict.items():
                self.add_error(None if name == NON_FIELD_ERRORS else name, errors)
        else:
            super().add_error(field if field in self.fields else None, error)

    def _prepare_select(self, name: str, field: Any) -> None:
        """Label the select's empty choice, and preselect the choice of a required field that has only one."""
        empty = "選択してください" if field.required else "指定しない"
        if hasattr(field, "queryset"):
            if keys := [key.name for key in field.queryset.model._meta.fields if key.is_relation]:
                field.queryset = field.queryset.select_related(*keys)
            field.empty_label = empty
            field.label_from_instance = _choice_label
            offered = list(field.queryset.values_list("pk", flat=True)[:2]) if field.required else []
        else:
            in_use = [one for one in field.choices if is_on(f"{name}={one[0]}") or one[0] == self.initial.get(name)]
            field.choices = [(key, empty if set(str(label)) == {"-"} else label) for key, label in in_use]
            offered = [key for key, _ in field.choices if key != ""]
        if field.required and len(offered) == 1 and not self.initial.get(name):
            self.initial[name] = offered[0]


def form_for(
    master: Master, *, shown: Sequence[str] = (), base: type[MasterForm] = MasterForm
) -> type[forms.ModelForm]:
    """Build the ModelForm class for a master, combining `base` with the master's own form and its validation.

    `shown` restricts the form to those fields.
    """
    own = getattr(master.form, "Meta", None)
    fields = master.fields or getattr(own, "fields", "__all__")
    meta = type(
        "Meta", (own,) if own else (), {"model": master.model, "fields": fields, "formfield_callback": form_field_for}
    )
    bases = (base,) if master.form is forms.ModelForm else (base, master.form)
    notes = {"valid_from": "空欄のときは当初から"} | dict(
        master.optional_notes or getattr(master.form, "optional_notes", {})
    )
    attributes = {"Meta": meta, "master": master, "shown": shown, "optional_notes": notes}
    return type(f"{master.model.__name__}Form", bases, attributes)


def _choice_label(row: Any) -> str:
    """Return the row's label in a select, marked 「（終了）」 if it has ended.

    The mark is needed because a department and its predecessor may have the same name.
    """
    end = getattr(row, "valid_to", None)
    return f"{row}（終了）" if end and end <= timezone.localdate() else str(row)
