"""Merges a submitted form with what somebody else saved after its page was opened.

The row's history has the version that the page showed, so the three states can be compared field by field.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from typing import cast

from django import forms
from django.http import QueryDict

from nerima_core.common.field_values import comparable_text
from nerima_core.common.row_fields import RowsWidget
from nerima_core.common.text import parse_pk
from nerima_core.history.conflicts import Difference, differing_names
from nerima_core.history.models import TrackedModel


@dataclass
class Merge:
    """The outcome of `merge_saved_changes`: the names of the fields that it updated, and the conflicts that remain."""

    updated: set[str] = field(default_factory=set)
    conflicts: list[Difference] = field(default_factory=list)


def merge_saved_changes[Row: TrackedModel](
    form: forms.BaseForm,
    row: Row,
    unbound_form: Callable[[Row], forms.BaseForm],
    *,
    line_fields: Collection[str] = (),
    fields_without_history: Collection[str] = (),
) -> Merge:
    """Update the bound form's data with the changes saved to `row` since the version in the form's `lock` field.

    Call it before validation. A field that the user did not change takes the saved value. A field that both changed
    differently is a conflict, and then the form keeps its old `lock`, so that the service rejects the save.

    `unbound_form` builds the same form for a version of the row. `line_fields` are merged line by line.
    `fields_without_history` are stored in other rows, so any difference from the saved value is a conflict.
    """
    merge = Merge()
    lock = parse_pk(str(form.data.get("lock", "")))
    current_lock = row.serializable_value("lock")
    if lock is None or lock == current_lock:
        return merge
    opened = row.history.filter(lock=lock).order_by("history_id").last()  # type: ignore[attr-defined]
    if opened is None:
        return merge
    shown = unbound_form(opened.instance)
    saved = unbound_form(row)
    edited = differing_names(form, shown)
    contested = differing_names(form, saved)
    data = cast(QueryDict, form.data).copy()
    for name in (name for name in form.fields if name in saved.fields and name != "lock"):
        stored = comparable_text(saved[name])
        is_untraceable = name in fields_without_history
        if not is_untraceable and name in shown.fields and stored == comparable_text(shown[name]):
            continue
        if not is_untraceable and name not in edited:
            _enter_value(data, saved[name])
            merge.updated.add(name)
        elif name in contested:
            entered = comparable_text(form[name])
            lines = None
            if name in line_fields:
                lines = merge_lines(comparable_text(shown[name]), saved=stored, entered=entered)
            if lines is None:
                merge.conflicts.append(Difference(str(form[name].label), stored, entered))
            else:
                data[name] = lines
                merge.updated.add(name)
    if not merge.conflicts:
        data["lock"] = str(current_lock)
    form.data = data
    return merge


def merge_lines(shown: str, *, saved: str, entered: str) -> str | None:
    """Return `saved` with the lines added and removed that `entered` adds to and removes from `shown`.

    Return None if both texts dropped the same line and both added others, because each may have rewritten it.
    """
    shown_lines = set(shown.splitlines())
    saved_lines = saved.splitlines()
    entered_lines = entered.splitlines()
    removed = shown_lines - set(entered_lines)
    our_additions = set(entered_lines) - shown_lines
    their_additions = set(saved_lines) - shown_lines
    if removed - set(saved_lines) and our_additions - their_additions and their_additions - our_additions:
        return None
    merged = [line for line in saved_lines if line not in removed]
    position = 0
    for line in entered_lines:
        if line in merged:
            position = merged.index(line) + 1
        elif line in our_additions:
            merged.insert(position, line)
            position += 1
    return "\n".join(merged)


def _enter_value(data: QueryDict, bound_field: forms.BoundField) -> None:
    """Write the field's value into `data` as a browser would submit it."""
    name = bound_field.html_name
    widget = bound_field.field.widget
    value = bound_field.value()
    if isinstance(widget, RowsWidget):
        for column, input_name in zip(widget.columns, widget.input_names(name), strict=True):
            data.setlist(input_name, [row.get(column.name, "") for row in value or []])
    elif isinstance(widget, forms.CheckboxInput):
        data[name] = str(bool(value))
    else:
        formatted = widget.format_value(value)
        data.setlist(name, formatted if isinstance(formatted, list) else [formatted or ""])
