"""Base forms for the safeguards pages, and a file field that reads a roster."""

from functools import partial
from typing import Any

from django import forms
from django.forms.models import fields_for_model

from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import ACCEPTED
from nerima_core.web.forms import ReasonForm, TwoColumnForm, form_field_for
from oversight.safeguards.imports import ROSTER, RosterTable, read_lines


class RowForm(TwoColumnForm):
    """A form whose fields are generated from the fields of `model` that `VALUES` names."""

    model: Any

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields = (
            fields_for_model(self.model, self.VALUES, formfield_callback=partial(form_field_for, rows=2)) | self.fields
        )

    @classmethod
    def of(cls, row: Any) -> dict[str, Any]:
        """Return the form's initial values from `row`, or {} if it is not an instance of the form's model."""
        return {name: getattr(row, name) for name in (*cls.VALUES, "lock")} if isinstance(row, cls.model) else {}


class RosterFileField(forms.FileField):
    """A file field for a roster in CSV or Excel format. It cleans to `RosterTable`, or to None if no file was sent."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.widget.attrs |= {"accept": ",".join(ACCEPTED), "data-limit": limits.MAX_BYTES}

    def clean(self, data: Any, initial: Any = None) -> RosterTable | None:
        """Parse the uploaded roster, or return None if there is none. Raises ValidationError if it cannot be read."""
        if not (sent := super().clean(data, initial)):
            return None
        try:
            limits.check_size(sent.size)
            return read_lines(sent.name, sent.read(), ROSTER)
        except TableError as refusal:
            raise forms.ValidationError(str(refusal)) from None


class CancelForm(ReasonForm):
    """The form for cancelling one row, or optionally all rows that were entered together with it."""

    def __init__(self, *args: Any, together: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if together > 1:
            label = f"同時に登録した{together:,}件を、すべて取り消す"
            self.fields["with_others"] = forms.BooleanField(label=label, required=False)
