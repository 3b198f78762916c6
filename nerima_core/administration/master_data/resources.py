"""Exports a master's rows to a table and imports another municipality's, with django-import-export.

An import only adds rows. Each passes the master's own form and is written by `save_master`, so it gets the checks, the
permission rule and the audit trail of a row that is typed in.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import models
from import_export.fields import Field
from import_export.resources import Diff, ModelResource, modelresource_factory
from import_export.results import Result, RowResult
from import_export.widgets import Widget
from tablib import Dataset

from nerima_core.administration.master_data.forms import form_for
from nerima_core.administration.master_data.registry import Master
from nerima_core.administration.master_data.services import save_master
from nerima_core.common.inclusive_end_dates import ASKED, STORED, last_day_label, last_day_text
from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.organization.edit_effects import Unconfirmed, effects_of
from nerima_core.organization.models import User

Cells = Mapping[str, str]


class _FormWidget(Widget):
    """Converts between a model field's value, the text of a cell, and the input of the master's form.

    A related row is written as its `code` and its name. Only the code is read, as IDs and wordings differ between
    municipalities.
    """

    def __init__(self, field: models.Field) -> None:
        super().__init__()
        self.model_field = field

    def clean(self, value: str, row: Cells | None = None, **kwargs: object) -> str:
        if (related := self.model_field.related_model) and value.strip():
            found = related._default_manager.filter(code=value.split()[0]).first()
            return str(found.pk) if found else ""
        codes = {name_key(str(label)): code for code, label in self.model_field.flatchoices}
        return codes.get(name_key(value), value)

    def render(self, value: object, obj: object = None, **kwargs: object) -> str:
        if isinstance(value, models.Model):
            return f"{value.serializable_value('code')} {value}"
        if isinstance(value, date):
            return last_day_text(value) if self.model_field.name == STORED else format_date(value)
        return "" if value is None else str(dict(self.model_field.flatchoices).get(value, value))


class _PlainDiff(Diff):
    """A row of the preview as plain texts. The library's own has inline styles, which the CSP forbids."""

    def as_html(self) -> list[str]:
        return [text or "" for text in self.right]


class MasterResource(ModelResource):
    """The base class of the masters' tables. `resource_for` makes the subclass for one master.

    A row is skipped if one with its natural key exists, or if it refers to a row that this municipality lacks. Each
    row of the result has a `note` that says why, or which stored rows a new one affects.
    """

    class Meta:
        force_init_instance = True  # a stored row is never loaded for an update

    def __init__(self, master: Master, actor: User) -> None:
        super().__init__()
        self.master = master
        self.actor = actor
        self.form_class = form_for(master)
        self._known: dict[tuple[str, ...], list[models.Model]] = defaultdict(list)
        self._values: dict[str, Any] = {}
        self._note = ""

    @classmethod
    def field_from_django_field(cls, field_name: str, django_field: models.Field, readonly: bool) -> Field:
        label = last_day_label(django_field.model) if field_name == STORED else str(django_field.verbose_name)
        return Field(field_name, label, _FormWidget(django_field))

    @classmethod
    def get_diff_class(cls) -> type[Diff]:
        return _PlainDiff

    def required_headings(self) -> list[str]:
        """Return the headings of the columns that a file must have."""
        return [field.column_name for field in self.get_import_fields() if not field.widget.model_field.blank]

    def import_rows(self, rows: Sequence[Cells], *, dry_run: bool) -> Result:
        """Add the new ones of `rows`, or none if any is invalid. A dry run only returns the preview."""
        dataset = Dataset()
        dataset.dict = [dict(row) for row in rows]
        result = self.import_data(dataset, dry_run=dry_run, rollback_on_validation_errors=True)
        # The library collects every exception, but only a ValidationError is the file's fault.
        for error in [*result.base_errors, *(error for row in result.rows for error in row.errors)]:
            raise error.error
        return result

    def before_import(self, dataset: Dataset, **kwargs: object) -> None:
        self._known.clear()
        for row in self.get_queryset():
            self._known[self._key(row)].append(row)

    def import_instance(self, instance: models.Model, row: Cells, **kwargs: object) -> None:
        """Fill the new row through the master's form. Raises ValidationError, by column heading."""
        data = {ASKED if name == STORED else name: field.clean(row) for name, field in self.fields.items()}
        form = self.form_class(data | {"lock": 0}, instance=instance)
        if not form.is_valid():
            headings = {name: field.column_name for name, field in self.fields.items()}
            raise ValidationError({headings.get(name, ""): errors for name, errors in form.errors.as_data().items()})
        self._values = form.cleaned_data

    def skip_row(self, instance: models.Model, original: object, row: Cells, errors: object = None) -> bool:
        self._note = self._missing_reference(instance, row) or self._duplicate(instance)
        return bool(self._note)

    def save_instance(self, instance: models.Model, is_create: bool, row: Cells, **kwargs: object) -> None:
        """Save the row, unless this is the preview. Accepting the preview confirms the effects that it names."""
        if effects := effects_of(instance, self.master.effects):
            self._note = f"登録済みの{'、'.join(effects)}にも反映されます。"
        self._known[self._key(instance)].append(instance)
        if kwargs["dry_run"]:
            return
        try:
            save_master(
                instance,
                master=self.master,
                values=self._values,
                lock=0,
                reason="ファイルからの取込み",
                actor=self.actor,
                confirmed=Unconfirmed(effects).key,
            )
        except DomainError as refusal:
            raise ValidationError({"": str(refusal)}) from refusal

    def after_import_row(self, row: Cells, row_result: RowResult, **kwargs: object) -> None:
        row_result.note = self._note

    def after_import(self, dataset: Dataset, result: Result, **kwargs: object) -> None:
        """Do nothing. The library would reset the table's sequence, although no ID is imported."""

    def _key(self, row: models.Model) -> tuple[str, ...]:
        return tuple(name_key(str(row.serializable_value(name))) for name in self.master.natural_key)

    def _missing_reference(self, instance: models.Model, row: Cells) -> str:
        for name, field in self.fields.items():
            if (
                field.widget.model_field.is_relation
                and row[field.column_name]
                and not instance.serializable_value(name)
            ):
                return f"{field.column_name}「{row[field.column_name]}」が登録されていません。"
        return ""

    def _duplicate(self, instance: models.Model) -> str:
        """Return why the row is not new, or "". A master that changes from a day has one row for each period."""
        for known in self._known[self._key(instance)]:
            if not self.master.is_changeable or _overlap(known, instance):
                if self.export_resource(known) == self.export_resource(instance):
                    return "登録済みです。"
                key = "・".join(self.fields[name].column_name for name in self.master.natural_key)
                return f"{key}が同じで、内容の異なる行が既にあります。"
        return ""


def _overlap(*rows: models.Model) -> bool:
    start = max(row.serializable_value("valid_from") or date.min for row in rows)
    return all(start < (row.serializable_value("valid_to") or date.max) for row in rows)


def resource_for(master: Master, actor: User) -> MasterResource:
    """Return the table of a master that declares a `natural_key`, with the columns of its form."""
    stored = {field.name for field in master.model._meta.fields}
    names = [name for name in form_for(master)().fields if name in stored]
    options = {"fields": names, "import_id_fields": master.natural_key}
    return modelresource_factory(master.model, MasterResource, options)(master, actor)
