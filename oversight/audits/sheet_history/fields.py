"""Defines the fields that the change history traces.

Values are read as normalized text, so equal values compare equal.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from django.db import models

from nerima_core.common.row_fields import RowsField, date_in
from nerima_core.common.text import strip_invisible
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.changes import ValueFormatter


@dataclass(frozen=True)
class Snapshot:
    """A version and all rows of its register entry, as they were stored at one moment."""

    version: models.Model
    rows: list[models.Model]
    names: ValueFormatter

    def rows_of[Row: models.Model](self, model: type[Row]) -> list[Row]:
        return [row for row in self.rows if isinstance(row, model)]


@dataclass(frozen=True)
class TracedField:
    name: str
    label: str
    cell: str  # empty if the sheet does not print the field
    read: Callable[[Snapshot], str]
    starts_blank: bool = False  # a new version does not copy the value, so a blank is not an erasure
    # given a changed version, whether this field stores the change's effective date
    holds_first_day: Callable[[models.Model], bool] | None = None


def traced_column(
    model: type[models.Model], name: str, cell: str, label: str = "", *, starts_blank: bool = False
) -> TracedField:
    """Return a TracedField, which shows the changes of the model field `name` in a sheet's change history.

    `cell` is where the sheet prints the field. `starts_blank` means that a new version does not copy the value.
    """
    stored = next(field for field in model._meta.concrete_fields if field.name == name)
    return TracedField(name, label or str(stored.verbose_name), cell, partial(_column_text, stored), starts_blank)


def normalized_text(text: str) -> str:
    """Remove invisible characters and outer whitespace, and normalize line breaks, which browsers change
    on their own.
    """
    return "\n".join(strip_invisible(text).strip().splitlines())


def _column_text(field: models.Field, snapshot: Snapshot) -> str:
    value = field.value_from_object(snapshot.version)
    if isinstance(value, PartialDate):
        return day_text(value)
    if isinstance(field, RowsField):
        days = [part.name for part in field.columns if part.is_date]
        return field.in_words([row | {name: day_text(date_in(row, name)) for name in days} for row in value])
    if codes := getattr(field.model, "CODE_LISTS", {}).get(field.name):
        value = [code for code in codes if code in value] + sorted(set(value) - set(codes))
    return normalized_text(snapshot.names.shown(field, value))


def day_text(day: PartialDate) -> str:
    """Format a partial date without the suffix "and onward" (以降継続), or return "" if it has no start.

    The printed form adds that suffix itself, whether or not the user entered it.
    """
    if day.start is None:
        return ""
    if day.basis == "day":
        return format_date(day.start) + day.qualifier
    return day.display().removesuffix("以降継続") + day.qualifier
