"""Helpers for edit conflicts (編集の競合) in forms with optimistic locking: compare the user's input with what is
saved.
"""

from collections.abc import Callable, Iterable, Mapping
from copy import copy
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.common.field_values import comparable_text
from nerima_core.history.errors import DomainError, StaleEdit

# (field name, value) → the value as display text
Shown = Callable[[str, Any], str]


@dataclass(frozen=True)
class Difference:
    """One field that differs between two states: its label, and both values as display text."""

    label: str
    before: str
    after: str


def in_words(code_lists: Mapping[str, Mapping[str, str]]) -> Shown:
    """Return a function that formats a field's value as text, giving a list of codes their labels from `code_lists`."""

    def shown(name: str, value: Any) -> str:
        if value is None:
            return ""
        if not isinstance(value, list):
            return str(value)
        words = code_lists.get(name, {})
        return "、".join(words.get(code, code) for code in value)

    return shown


def conflicts(form: forms.BaseForm, current: Any, names: Iterable[str], shown: Shown) -> list[Difference]:
    """Return a Difference for each field in `names` whose value in the valid form differs from the saved row `current`.

    `before` is the saved value, and `after` the form's.
    """
    found = []
    for name in names:
        if name not in form.cleaned_data:
            continue
        typed, saved = form.cleaned_data[name], getattr(current, name)
        if typed != saved:
            found.append(Difference(str(form[name].label), shown(name, saved), shown(name, typed)))
    return found


def add_stale_edit_error(form: forms.BaseForm, stale: StaleEdit) -> None:
    """Add the edit conflict error to the bound form, and update its `lock` so that the next submission can be saved."""
    form.add_error(None, str(stale))
    again: Any = form.data.copy()  # type: ignore[attr-defined]
    if hasattr(stale.current, "lock"):
        again["lock"] = stale.current.lock
    form.data = again


def report_edit_conflict(form: forms.BaseForm, stale: StaleEdit, fresh: forms.BaseForm) -> list[Difference]:
    """Add the edit conflict error to the bound form, update its locks, and return the fields that conflict.

    `fresh` is the same form, unbound, with the currently saved values.
    """
    add_stale_edit_error(form, stale)
    for name in form.fields:  # also update the lock of any row that is saved together with this one
        if name.endswith("_lock") and name in fresh.fields:
            form.data[name] = _bound_field(fresh, name).value()  # type: ignore[index]  # a copy since `add_stale_edit_error`
    return differing_fields(form, fresh)


def differing_fields(form: forms.BaseForm, fresh: forms.BaseForm) -> list[Difference]:
    """Return a Difference for each field of `differing_names`."""
    return [
        Difference(str(form[name].label), comparable_text(_bound_field(fresh, name)), comparable_text(form[name]))
        for name in differing_names(form, fresh)
    ]


def differing_names(form: forms.BaseForm, fresh: forms.BaseForm) -> list[str]:
    """Return the name of each field that was shown and in which the bound `form` differs from the unbound `fresh`."""
    return [
        name
        for name in form.fields
        if name in fresh.fields and _was_shown(form, name)
        if comparable_text(_bound_field(fresh, name)) != comparable_text(form[name]) and not _is_same(form, fresh, name)
    ]


def unbound_copy(form: forms.BaseForm, shown: Mapping[str, Any]) -> forms.BaseForm:
    """Return an unbound copy of the form with `shown` as its initial values, to pass to `report_edit_conflict`."""
    fresh = copy(form)
    fresh.is_bound, fresh.data, fresh.initial = False, {}, dict(shown)
    return fresh


def _bound_field(form: forms.BaseForm, name: str) -> forms.BoundField:
    """Return a new BoundField for the field. `form[name]` would not do: a copied form shares the original's cache."""
    return form.fields[name].get_bound_field(form, name)


def _was_shown(form: forms.BaseForm, name: str) -> bool:
    """Return whether the submitted page displayed the field; hidden and file fields never count.

    A checkbox is assumed to have been shown, since an unchecked one is not submitted.
    """
    field = form.fields[name]
    if field.widget.is_hidden or isinstance(field, forms.FileField):
        return False
    return isinstance(field, forms.BooleanField) or form[name].data is not None


def _is_same(form: forms.BaseForm, fresh: forms.BaseForm, name: str) -> bool:
    """Return whether the field cleans to the same value in both forms, as an era date (和暦) and its ISO form do."""
    field = form.fields[name]
    try:
        return bool(field.clean(form[name].data) == field.clean(_bound_field(fresh, name).value()))
    except ValidationError:
        return False


def add_service_error(form: forms.BaseForm, refusal: DomainError | ValidationError) -> None:
    """Add a service's error to the form: to the field that it names if the form has it, else as a non-field error."""
    if isinstance(refusal, DomainError):
        form.add_error(None, str(refusal))
        return
    told = refusal.error_dict if hasattr(refusal, "error_dict") else {"": refusal.error_list}
    for name, words in told.items():
        form.add_error(name if name in form.fields else None, words)
