"""Works out how an edit of master data affects rows that are already stored. Such an edit is saved only once confirmed.

Each master table declares an `Effects` function. The master pages (マスタ管理) and the admin both call it through
`effects_of`.
"""

import hashlib
from collections.abc import Callable, Collection, Sequence
from datetime import date
from typing import Any, Protocol

from django import forms
from django.db.models import Model, Q, QuerySet

from nerima_core.history.errors import DomainError
from nerima_core.history.related_objects import dependants

# (the stored row or None, the edited row) → descriptions of the affected rows, such as 「事故3件」. It may raise
# ValidationError to reject the edit.
Effects = Callable[[Any, Any], list[str]]
CONFIRMED = "confirmed"
_FIELDS_WITHOUT_EFFECT = {"id", "position", "source_note", "valid_from", "valid_to"}


class Unconfirmed(DomainError):
    """Raised when an edit of master data affects stored rows and the user has not confirmed that.

    Submitting `key` confirms exactly these effects.
    """

    def __init__(self, effects: Sequence[str]) -> None:
        words = "、".join(dict.fromkeys(effects))
        self.key = hashlib.sha256(words.encode()).hexdigest()[:16]
        super().__init__(f"この変更は、登録済みの{words}にも反映されます。よろしければ、チェックを入れてください。")

    def show_checkbox(self, form: forms.BaseForm) -> None:
        """Show the confirmation checkbox of a `ConfirmingForm`, with this error's message beside it."""
        form.fields[CONFIRMED].required = True
        form.fields[CONFIRMED].widget = forms.CheckboxSelectMultiple(choices=[(self.key, "確認した")])
        form.add_error(CONFIRMED, str(self))


def effects_of(row: Model, effects: Effects) -> list[str]:
    """Return descriptions of the stored rows that saving this master row would affect.

    Call it before saving. Raises ValidationError if the edit is not allowed.
    """
    stored = type(row)._base_manager.filter(pk=row.pk).first() if row.pk else None
    return effects(stored, row)


def require_confirmed(effects: Sequence[str], key: str) -> None:
    if effects and (question := Unconfirmed(effects)).key != key:
        raise question


class ConfirmingForm(forms.ModelForm):
    """A ModelForm with a confirmation checkbox that stays hidden until the edit affects stored rows."""

    confirmed = forms.CharField(label="登録済みの記録への反映", required=False, widget=forms.HiddenInput)


def changed_fields(stored: Model, row: Model) -> set[str]:
    fields = row._meta.concrete_fields
    return {field.name for field in fields if field.value_from_object(stored) != field.value_from_object(row)}


def uses_of(row: Model) -> list[str]:
    """Return a label with a count for each model whose rows refer to `row`, such as 「事故3件」.

    The rows are not named, since whoever edits master data may not be allowed to read them.
    """
    found = dependants({type(row): {row.pk}})
    return [f"{model._meta.verbose_name}{len(keys):,}件" for model, keys in found.items()]


def on_referring_rows(stored: Model | None, row: Model) -> list[str]:
    """Return the counts of the rows that refer to an edited master row; `[]` if it is new or its meaning is unchanged.

    A change of only its position, source note or validity period does not count. This is the default way to describe an
    edit's effects, because referring rows show the master row's current values.
    """
    if stored and changed_fields(stored, row) - _FIELDS_WITHOUT_EFFECT:
        return uses_of(stored)
    return []


def on_nothing(stored: Model | None, row: Model) -> list[str]:
    return []


def on_cases(cases: QuerySet, governed_by: Callable[[Any], Q], *, apart_from: Collection[str] = ()) -> Effects:
    """Return a function that counts the `cases` affected by editing a setting that is valid for a period.

    `governed_by` selects the cases in a setting's period. Changes to the fields in `apart_from` affect no case.
    """

    def effects(stored: Model | None, row: Model) -> list[str]:
        if stored is None:
            concerned = governed_by(row)
        elif changed_fields(stored, row) - _FIELDS_WITHOUT_EFFECT - set(apart_from):
            concerned = governed_by(stored) | governed_by(row)
        else:
            concerned = governed_by(stored) ^ governed_by(row)
        count = cases.filter(concerned).count()
        return [f"{cases.model._meta.verbose_name}{count:,}件"] if count else []

    return effects


class _Period(Protocol):
    valid_from: date | None
    valid_to: date | None


def in_period(day_field: str, row: _Period) -> Q:
    return Q((f"{day_field}__gte", row.valid_from or date.min), (f"{day_field}__lt", row.valid_to or date.max))
