"""The forms of the master pages, made from a master's model and form."""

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
from nerima_core.web.forms import field_of

REASON = "change_reason"  # as in the admin, whose forms ask for it under this name
_LAST = ("position", "valid_from", "valid_to", "source_note", REASON, CONFIRMED)


class MasterForm(WardFormMixin, LastDayForm, ConfirmingForm):
    """A row with its lock, and with the reason where it is stored already."""

    SECTIONS = ()  # two columns, as a CaseForm
    master: Master
    shown: Sequence[str] = ()  # where the page asks for some fields only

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
        """Return what holds today in place of the row's empty fields."""
        if self.master.fallbacks is None or self.shown:
            return {}
        texts = self.master.fallbacks(timezone.localdate())
        return {name: text for name, text in texts.items() if text and not getattr(self.instance, name)}

    def explain_fallbacks(self) -> None:
        for name, text in self.fallbacks.items():
            self.fields[name].help_text = f"現在の内容：{text}"

    @property
    def first_fields(self) -> list[forms.BoundField]:
        """For web/_sections.html."""
        return self.visible_fields()

    def add_error(self, field: str | None, error: Any) -> None:
        """What the model says of a field that is not on this page stands above the form."""
        if isinstance(error, ValidationError) and hasattr(error, "error_dict"):
            for name, errors in error.error_dict.items():
                self.add_error(None if name == NON_FIELD_ERRORS else name, errors)
        else:
            super().add_error(field if field in self.fields else None, error)

    def _prepare_select(self, name: str, field: Any) -> None:
        """Words for the empty choice; the only choice of a required field is chosen."""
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
    """The master's own form, with its checks, in the application's look."""
    own = getattr(master.form, "Meta", None)
    fields = master.fields or getattr(own, "fields", "__all__")
    meta = type(
        "Meta", (own,) if own else (), {"model": master.model, "fields": fields, "formfield_callback": field_of}
    )
    bases = (base,) if master.form is forms.ModelForm else (base, master.form)
    notes = {"valid_from": "空欄のときは当初から"} | dict(
        master.optional_notes or getattr(master.form, "optional_notes", {})
    )
    attributes = {"Meta": meta, "master": master, "shown": shown, "optional_notes": notes}
    return type(f"{master.model.__name__}Form", bases, attributes)


def _choice_label(row: Any) -> str:
    """A department and its predecessor may bear one name."""
    end = getattr(row, "valid_to", None)
    return f"{row}（終了）" if end and end <= timezone.localdate() else str(row)
