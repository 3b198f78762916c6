"""Forms whose fields are those of a model, and the field that reads a table."""

from functools import partial
from typing import Any

from django import forms
from django.forms.models import fields_for_model

from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import ACCEPTED
from nerima_core.web.forms import ReasonForm, TwoColumnForm, field_of
from oversight.safeguards.imports import ROSTER, Lines, read_lines


class RowForm(TwoColumnForm):
    """The fields `VALUES` of `model`."""

    model: Any

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields = (
            fields_for_model(self.model, self.VALUES, formfield_callback=partial(field_of, rows=2)) | self.fields
        )

    @classmethod
    def of(cls, row: Any) -> dict[str, Any]:
        """What the fields hold at first; their defaults for a row of another table."""
        return {name: getattr(row, name) for name in (*cls.VALUES, "lock")} if isinstance(row, cls.model) else {}


class TableField(forms.FileField):
    """A roster as a CSV or a workbook; cleans to its `Lines`, or None."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.widget.attrs |= {"accept": ",".join(ACCEPTED), "data-limit": limits.MAX_BYTES}

    def clean(self, data: Any, initial: Any = None) -> Lines | None:
        """ValidationError with the reader's own words."""
        if not (sent := super().clean(data, initial)):
            return None
        try:
            limits.check_size(sent.size)
            return read_lines(sent.name, sent.read(), ROSTER)
        except TableError as refusal:
            raise forms.ValidationError(str(refusal)) from None


class CancelForm(ReasonForm):
    """取消し of one row, or of the whole table that it came with."""

    def __init__(self, *args: Any, together: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if together > 1:
            label = f"同時に登録した{together:,}件を、すべて取り消す"
            self.fields["with_others"] = forms.BooleanField(label=label, required=False)
