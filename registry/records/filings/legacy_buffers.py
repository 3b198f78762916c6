"""Recovers unsaved text from the whole-sheet editor of releases up to 1.0.0."""

from copy import copy

from django.urls import reverse

from nerima_core.common.field_values import typed_in
from nerima_core.organization.models import User
from registry.filing.sheets import legacy_buffers
from registry.records.models import RecordVersion
from registry.records.sheets import buffering
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import kind_of


def unsaved_text(user: User, record: RecordVersion) -> legacy_buffers.UnsavedText | None:
    """Return the unsaved text that `user` left for the record in release 1.0.0's editor, or None.

    That editor kept one temporary copy of the form, and a script autosaved further input separately, so both are read.
    Without the temporary copy the result is None. Fields that match the saved record are omitted.
    """
    buffer = buffering.find(user, record)
    if buffer is None:
        return None
    kind = kind_of(record)
    form_class = FORMS[kind.code]
    stored = form_class(instance=copy(record))
    stored_lines = typed_in(stored)
    buffered = form_class(buffering.as_form_data(buffer), instance=copy(record))
    typed = [line for line in typed_in(buffered) if line not in stored_lines]
    saved_at = buffer.saved_at
    for _, retyped in legacy_buffers.buffers_of(user, [_editor(record)]):
        typed += legacy_buffers.unsaved_fields(retyped, stored)
        saved_at = max(saved_at, retyped.saved_at)
    return legacy_buffers.UnsavedText(
        list(dict.fromkeys(typed)), saved_at, reverse("discard_buffer", args=[kind, record.pk])
    )


def discard_text(user: User, record: RecordVersion) -> None:
    buffering.forget(user, record)
    legacy_buffers.discard(user, [_editor(record)])


def _editor(record: RecordVersion) -> str:
    return f"records/{kind_of(record).code}/{record.pk}/edit/"
