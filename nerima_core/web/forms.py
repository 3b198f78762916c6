"""Forms whose fields are the arguments of one service, and the widgets that all apps use."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import models
from django.db.models import Model
from django.forms.boundfield import BoundField
from django.urls import reverse_lazy

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.tables.cp932 import lost_in_cp932
from nerima_core.common.validators import reason_text

ECHO = {"data-date-echo": reverse_lazy("date_echo"), "class": "w-date"}


def textarea_widget(rows: int) -> forms.Textarea:
    return forms.Textarea(attrs={"rows": rows, "class": "in-t"})


def date_field(label: str, **options: Any) -> WholeDateField:
    """Return a date form field that shows, beside its input, how the entered text was parsed."""
    return WholeDateField(label=label, widget=forms.TextInput(attrs=ECHO), **options)


def textarea_field(label: str, rows: int = 3, **options: Any) -> forms.CharField:
    """Return a multi-line text field, limited to the maximum length of a reason unless `validators` are given."""
    options.setdefault("validators", [reason_text])
    return forms.CharField(label=label, widget=textarea_widget(rows), **options)


def form_field_for(column: models.Field, rows: int = 4, **options: Any) -> forms.Field | None:
    """Return the form field for a model field, with the project's widgets. Use it as a `formfield_callback`."""
    if isinstance(column, models.DateField):
        options |= {"form_class": WholeDateField, "widget": forms.TextInput(attrs=ECHO)}
    elif isinstance(column, models.TextField):
        options.setdefault("widget", textarea_widget(rows))
    elif isinstance(column, models.IntegerField) and not column.choices:
        options.setdefault("widget", forms.TextInput(attrs={"inputmode": "numeric", "class": "w-date"}))
    return column.formfield(**options)


class StepForm(ProjectForm):
    """The base form for a step that calls one service. Used directly, it is the form of a step without inputs."""

    VALUES: Sequence[str] = ()  # the fields that are passed to the service together, as the dict `values`

    def arguments(self) -> dict[str, Any]:
        """Return the cleaned data as the service's keyword arguments, with the `VALUES` fields nested
        under `values`.
        """
        given = dict(self.cleaned_data)
        values = {name: given.pop(name) for name in self.VALUES}
        return given | {"values": values} if self.VALUES else given


class MoveDueForm(StepForm):
    """A form for a new deadline (回答期限) and its reason. It is also used to reopen a closed inquiry or survey."""

    due_on = date_field("新しい回答期限")
    reason = textarea_field("理由")


@dataclass(frozen=True)
class Section:
    """A collapsible group of form fields under a heading."""

    heading: str
    fields: list[BoundField]
    is_open: bool


class TwoColumnForm(StepForm):
    """A two-column form with collapsible sections and a warning about characters that CP932 cannot encode."""

    # The heading and field names of each collapsible section. The other fields are shown above the sections.
    SECTIONS: tuple[tuple[str, tuple[str, ...]], ...] = ()
    opens_all = False

    @property
    def lost_characters(self) -> list[str]:
        """The characters in the form's values that CP932 cannot encode.

        They are stored as entered, but a CP932 file shows 〓 in their place.
        """
        values = [self[name].value() for name in self.fields]
        return lost_in_cp932(value for value in values if isinstance(value, str))

    @property
    def first_fields(self) -> list[BoundField]:
        """The visible fields that are in no collapsible section."""
        folded = {name for _, names in self.SECTIONS for name in names}
        return [field for field in self.visible_fields() if field.name not in folded]

    @property
    def sections(self) -> list[Section]:
        """The form's collapsible sections. A section starts open if it has an error or `opens_all` is set."""
        found = []
        for heading, names in self.SECTIONS:
            fields = [self[name] for name in names if name in self.fields and not self[name].is_hidden]
            if fields:
                found.append(Section(heading, fields, self.opens_all or any(field.errors for field in fields)))
        return found


class ReasonForm(TwoColumnForm):
    """A form that prompts only for the reason for an action."""

    reason = textarea_field("理由")


class OptimisticLockForm(StepForm):
    """A form with a hidden `lock` counter, used to detect that somebody else has saved the row meanwhile."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, row: Model) -> dict[str, Any]:
        """Return the form's initial data: the row's values for the model fields that have a form field of the same
        name.
        """
        columns = {column.name for column in row._meta.concrete_fields}
        return {name: getattr(row, name) for name in cls.base_fields if name in columns}


class TwoColumnLockForm(OptimisticLockForm, TwoColumnForm):
    """A two-column form with optimistic locking."""
