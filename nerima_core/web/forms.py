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
    """A box for several lines."""
    return forms.Textarea(attrs={"rows": rows, "class": "in-t"})


def date_field(label: str, **options: Any) -> WholeDateField:
    """A day, with what was understood beside it."""
    return WholeDateField(label=label, widget=forms.TextInput(attrs=ECHO), **options)


def textarea_field(label: str, rows: int = 3, **options: Any) -> forms.CharField:
    """A text of several lines, no longer than a reason unless `validators` are given."""
    options.setdefault("validators", [reason_text])
    return forms.CharField(label=label, widget=textarea_widget(rows), **options)


def field_of(column: models.Field, rows: int = 4, **options: Any) -> forms.Field | None:
    """A model's field in the application's look; for `formfield_callback`."""
    if isinstance(column, models.DateField):
        options |= {"form_class": WholeDateField, "widget": forms.TextInput(attrs=ECHO)}
    elif isinstance(column, models.TextField):
        options.setdefault("widget", textarea_widget(rows))
    elif isinstance(column, models.IntegerField) and not column.choices:
        options.setdefault("widget", forms.TextInput(attrs={"inputmode": "numeric", "class": "w-date"}))
    return column.formfield(**options)


class StepForm(ProjectForm):
    """A form for one service; by itself that of a step which asks nothing."""

    VALUES: Sequence[str] = ()  # the fields that the service takes together, as `values`

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = dict(self.cleaned_data)
        values = {name: given.pop(name) for name in self.VALUES}
        return given | {"values": values} if self.VALUES else given


class MoveDueForm(StepForm):
    """回答期限の変更, also when what was closed goes on."""

    due_on = date_field("新しい回答期限")
    reason = textarea_field("理由")


@dataclass(frozen=True)
class Section:
    """入力らんの節: boxes under a heading that can be folded away."""

    heading: str
    fields: list[BoundField]
    is_open: bool


class TwoColumnForm(StepForm):
    """A form in two columns, with sections that fold away and a note on characters that CP932 lacks."""

    # Heading and boxes of what is folded away; the other boxes stand above.
    SECTIONS: tuple[tuple[str, tuple[str, ...]], ...] = ()
    opens_all = False

    @property
    def lost_characters(self) -> list[str]:
        """CP932にない文字 of what the boxes hold: they are kept here, a CP932 file shows 〓 in their place."""
        values = [self[name].value() for name in self.fields]
        return lost_in_cp932(value for value in values if isinstance(value, str))

    @property
    def first_fields(self) -> list[BoundField]:
        """The boxes that are always in view."""
        folded = {name for _, names in self.SECTIONS for name in names}
        return [field for field in self.visible_fields() if field.name not in folded]

    @property
    def sections(self) -> list[Section]:
        """What is folded away; open where something is wrong."""
        found = []
        for heading, names in self.SECTIONS:
            fields = [self[name] for name in names if name in self.fields and not self[name].is_hidden]
            if fields:
                found.append(Section(heading, fields, self.opens_all or any(field.errors for field in fields)))
        return found


class ReasonForm(TwoColumnForm):
    """理由を書く操作."""

    reason = textarea_field("理由")


class OptimisticLockForm(StepForm):
    """A form about a row that somebody else may save meanwhile."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, row: Model) -> dict[str, Any]:
        """What the fields hold when the page opens: the row's columns of the same names."""
        columns = {column.name for column in row._meta.concrete_fields}
        return {name: getattr(row, name) for name in cls.base_fields if name in columns}


class TwoColumnLockForm(OptimisticLockForm, TwoColumnForm):
    """The same in the layout of a case's forms."""
