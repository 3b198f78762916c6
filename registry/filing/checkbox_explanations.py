"""Ties an explanatory text field to its checkboxes.

The text is cleared when they are unchecked, and must be entered again when others are checked.
"""

from collections.abc import Collection, Iterable, Mapping
from copy import copy
from dataclasses import dataclass

from django import forms
from django.db.models import Model


@dataclass(frozen=True)
class Explanation:
    """Links the text field named `text` to the checkboxes that it explains.

    `boxes` maps each checkbox field's name to the values that call for the text.
    """

    text: str
    boxes: Mapping[str, Collection[object]]

    def ticked(self, row: Model) -> set[tuple[str, object]]:
        """Return the (field name, value) pairs that are checked in `row` and call for the explanatory text."""
        return {
            (name, value)
            for name, codes in self.boxes.items()
            for value in _checked_values(row, name)
            if value in codes
        }


def _checked_values(row: Model, name: str) -> set[object]:
    value = getattr(row, name)
    return set(value) if isinstance(value, list) else {value}


def drop_unticked(row: Model, saved: Model, explanations: Iterable[Explanation]) -> None:
    """Reset each text field of `row` that explains checkboxes, if some were checked in `saved` and none is now."""
    for explanation in explanations:
        if explanation.ticked(saved) and not explanation.ticked(row):
            setattr(row, explanation.text, getattr(type(row), explanation.text).field.get_default())


def clean_explanations(form: forms.ModelForm, explanations: Iterable[Explanation]) -> None:
    """Validate each explanatory text against its checkboxes.

    A stored text is cleared when its checkboxes are unchecked, and must be entered again when others are checked. New
    text without a checkbox is an error. Call this in `clean`, while the form's instance still has the stored values.
    """
    given = form.cleaned_data
    stored = form.instance
    for explanation in explanations:
        name = explanation.text
        if name not in form.fields or not form.errors.keys().isdisjoint(explanation.boxes):
            continue
        field = form[name]
        # The hidden initial value shows that the page has already emptied the field.
        was_emptied = field.html_initial_name in form.data
        field.field.show_hidden_initial = was_emptied
        if not given.get(name):
            continue
        entered = copy(stored)
        for boxes in explanation.boxes.keys() & given.keys():
            setattr(entered, boxes, given[boxes])
        is_untouched = all(
            _checked_values(stored, boxes) == _checked_values(entered, boxes) for boxes in explanation.boxes
        )
        if is_untouched and getattr(stored, name):
            continue
        is_old = given[name] == getattr(stored, name) and not was_emptied
        before = explanation.ticked(stored)
        now = explanation.ticked(entered)
        if is_old and not now:
            given[name] = ""
        elif not now:
            form.add_error(
                name, f"「{field.label}」は、選択した内容には使わない欄です。空欄にするか、選択を見直してください。"
            )
        elif is_old and before and before != now:
            _require_reentry(form, field)


def _require_reentry(form: forms.ModelForm, field: forms.BoundField) -> None:
    old = form.cleaned_data[field.name]
    data = form.data.copy()  # type: ignore[attr-defined]
    data[field.html_name] = ""
    data[field.html_initial_name] = old
    form.data = data
    field.field.show_hidden_initial = True
    form.add_error(field.name, f"選択が変わったため、「{field.label}」を改めて入力してください。これまでの内容：{old}")
