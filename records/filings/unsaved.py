"""Text that was left unsaved in the editor of all fields, which releases up to 1.0.0 had."""

from copy import copy
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse

from common.boxes import typed_in
from organization.models import User
from records.models import RecordVersion
from records.sheets import buffering
from records.sheets.forms.by_kind import FORMS
from records.sheets.kinds import kind_of


@dataclass(frozen=True)
class UnsavedText:
    typed: list[tuple[str, str]]  # label and text
    saved_at: datetime
    discard_url: str


def unsaved_text(user: User, record: RecordVersion) -> UnsavedText | None:
    """Return what `user` typed, without the fields in which the sheet says the same."""
    buffer = buffering.find(user, record)
    if buffer is None:
        return None
    kind = kind_of(record)
    form_class = FORMS[kind.code]
    stored = typed_in(form_class(instance=copy(record)))
    buffered = typed_in(form_class(buffering.as_form_data(buffer), instance=copy(record)))
    typed = [line for line in buffered if line not in stored]
    return UnsavedText(typed, buffer.saved_at, reverse("discard_buffer", args=[kind, record.pk]))
