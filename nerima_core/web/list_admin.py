"""Read-only admin classes that reuse a staff list's columns, and group a row's fields as its sheet does."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from typing import Any

from django.contrib.admin.utils import NotRelationField, get_fields_from_path
from django.core.exceptions import FieldDoesNotExist
from django.db.models import BooleanField, CharField, F, Field, Model, QuerySet, Subquery, TextField
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.history.changes import UNLISTED_FIELDS
from nerima_core.organization.admin_base import ReadOnlyAdmin, text_cell
from nerima_core.organization.models import User
from nerima_core.web.columns import Column

_INTERNAL = {*UNLISTED_FIELDS, "position", "answers", "lowest", "highest", "moved", "agenda_lock", "series"}


class ListAdmin(ReadOnlyAdmin):
    """A read-only admin that shows values as the audit trail does: as text, with era dates (和暦) and no links.

    columns   the staff list's columns, except those that its view computes; `list_display` names further fields
    named_by  for a row without a name of its own: its versions, the newest of which supplies `row_name`
    sections  headings with field names; the other fields follow under the heading `rest`
    """

    columns: Sequence[Column] = ()
    list_display: list[Any] = []
    sections: Sequence[tuple[str, Sequence[str]]] = ()
    named_by: QuerySet | None = None
    rest = "手続・効力"

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        rows = super().get_queryset(request)
        if self.named_by is None:
            return rows
        newest = self.named_by.order_by(F("valid_from").desc(nulls_last=True), "-pk")
        return rows.annotate(row_name=Subquery(newest.values("name")[:1]))

    def get_cells(self) -> list[Any]:
        cells = [column_cell(self.model, one) for one in self._columns]
        return [*cells, *(self.list_cell(name) for name in self.list_display)]

    def get_list_select_related(self, request: HttpRequest) -> bool | list[str] | tuple[str, ...]:
        shown = [name for name in self.list_display if self.opts.get_field(name).is_relation]
        return self.list_select_related or [f"{name}__parent" if name == "department" else name for name in shown]

    def get_search_fields(self, request: HttpRequest) -> list[str]:
        """Return `search_fields` plus the free-text fields that the list shows."""
        fields = {path: _field(self.model, path) for path in [*map(_path, self._columns), *self.list_display]}
        texts = [path for path, one in fields.items() if isinstance(one, CharField | TextField) and not one.choices]
        return [*self.search_fields, *texts]

    def get_fieldsets(self, request: HttpRequest, obj: Model | None = None) -> list[Any]:
        fields = [one.name for one in self.opts.concrete_fields if one.editable and not one.primary_key]
        left, fieldsets = [name for name in fields if name not in {*_INTERNAL, *(self.exclude or ())}], []
        for heading, names in [*self.sections, (self.rest if self.sections else None, fields)]:
            if own := [name for name in names if name in left]:
                fieldsets.append((heading, {"fields": [self.field_cell(name) for name in own]}))
                left = [name for name in left if name not in own]
        return fieldsets

    @property
    def _columns(self) -> Iterable[Column]:
        stored = [one for one in self.columns[1:] if not one.is_extra and (one.expression or _path(one))]
        return [*self.columns[:1], *stored]


class VersionAdmin(ListAdmin):
    """A read-only admin for the versions of an activity or a file.

    Their staff page shows the version in force on one day, so the link to a past or future version sets `?as_of=`.
    """

    def get_staff_url(self, user: User, row: Model) -> str:
        url = super().get_staff_url(user, row)
        first_day = row.serializable_value("valid_from")
        if url and first_day and (row.serializable_value("valid_to") or first_day > timezone.localdate()):
            return f"{url}?as_of={first_day.isoformat()}"
        return url


def choice_fields(model: type[Model], names: Sequence[str]) -> list[str]:
    """Return those of the fields `names` that hold a choice or yes and no, for `list_filter`."""
    fields = [field for field in model._meta.concrete_fields if field.name in names]
    return [field.name for field in fields if field.choices or isinstance(field, BooleanField)]


def column_cell(model: type[Model], column: Column) -> Callable[[Model], str]:
    """Return a `list_display` callable for the column, sortable if the column is a model field."""
    return text_cell(column.label, column.text, _path(column) if _field(model, _path(column)) else None)


def _field(model: type[Model], path: str) -> Field | None:
    with suppress(FieldDoesNotExist, NotRelationField):
        return get_fields_from_path(model, path)[-1]
    return None


def _path(column: Column) -> str:
    paths = [one for one in (column.expression, column.value) if isinstance(one, str)]
    return paths[0].replace(".", "__") if paths else ""
