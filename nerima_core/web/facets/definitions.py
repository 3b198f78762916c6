"""What a column is to the database: its kind and its expression, as declared or as its model field has them."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cache
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db import models
from django.db.models import Case, F, QuerySet, Value, When
from django.db.models.functions import NullIf, TruncDate
from django.db.models.lookups import Contains, Exact
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.fields import PartialDateField, StartTransform
from nerima_core.common.wareki import FIRST_DAY, PartialDate
from nerima_core.history.optional_encryption import Sealable
from nerima_core.history.sealed import SealedField
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Department
from nerima_core.web.columns import DATE, NUMBER, Column, ColumnKind

EMPTY, FILLED = "", "\n"  # tokens that no value has
DAYS = (ColumnKind.DATE, ColumnKind.YEAR)
_FEW = 15  # different texts that are offered to choose from
_SHORT = 100  # characters of a text that a link can carry
_NAMES = ("name", "short_name")


@dataclass(frozen=True)
class Facet:
    """A column that can be sorted, filtered and counted.

    expression  None where the values are computed from the loaded rows
    order       what it sorts by, with NULL for an empty cell
    labels      by token. A token is a value as the URL spells it; that of a day is its fiscal year
    is_text     whether "" is empty, too
    """

    column: Column
    kind: ColumnKind
    expression: Any = None
    order: Any = None
    labels: Mapping[str, str] = field(default_factory=dict)
    is_text: bool = True

    def token(self, value: Any) -> str:
        """The group that `value` is counted in."""
        if value is None or value == "":
            return EMPTY
        if self.kind in DAYS:
            return str(fiscal_year.of(as_day(value)))
        return FILLED if self.kind is ColumnKind.LONG_TEXT else _token(value)

    def tokens(self, value: object) -> list[str]:
        """Return every group that `value` is counted in."""
        if self.column.is_multiple and value:
            return list(json.loads(str(value)))
        return [self.token(value)]

    def label(self, token: str) -> str:
        """Of a group."""
        if token in self.labels:
            return self.labels[token]
        if token in (EMPTY, FILLED):
            return "記入あり" if token else "空欄"
        if self.kind in DAYS:
            return fiscal_year.label(int(token)) if int(token) >= FIRST_DAY.year else f"{token}年度"
        return token

    def shown(self, value: Any) -> Any:
        """The cell of a column that has nothing but its expression."""
        token = self.token(value)
        return self.label(token) if token in self.labels or (token and self.kind is ColumnKind.YEAR) else value


def as_day(value: date) -> date:
    """The local day of a moment."""
    return timezone.localdate(value) if isinstance(value, datetime) else value


def stored_facet(column: Column, rows: QuerySet[Any]) -> Facet | None:
    """The facet of a column whose values the database knows."""
    declared = column.expression() if callable(column.expression) else column.expression
    if declared is None and column.plain is None and isinstance(column.value, str):
        return _derived(column, column.value, rows)
    if not declared:
        return None
    return _typed(column, F(declared) if isinstance(declared, str) else declared, rows)


def computed_facet(column: Column, values: Sequence[Any]) -> Facet:
    """The facet of any other column, of the kind that its `values` have."""
    kind = column.kind or _kind_of_values(column, [one for one in values if one not in (None, "")])
    return Facet(column, kind, labels=_labels(column.choices, kind))


def plain(value: Any) -> Any:
    """What a computed cell is compared by."""
    if isinstance(value, PartialDate):
        return value.start
    return value if value is None or isinstance(value, int | date) else str(value)


@cache
def holds_encrypted(model: Any) -> bool:
    """Whether a function of its rows may decrypt something, so that only declared columns are safe in a URL."""
    tables = [model, *(one.related_model for one in model._meta.concrete_fields if one.is_relation)]
    return any(isinstance(one, SealedField) for table in tables for one in table._meta.concrete_fields)


@cache
def department_in(model: Any, value: str) -> str:
    """The path to the department whose name the dotted `value` is; "" where it is something else."""
    *path, name = value.split(".")
    found = _field_at(model, tuple(path)) if name in ("name", "full_name") else None
    return "__".join(path) if found is not None and found.related_model is Department else ""


def _derived(column: Column, value: str, rows: Any) -> Facet | None:
    *path, name = value.split(".")
    if name == "full_name" and (department := department_in(rows.model, value)):
        return _typed(column, full_name_of(department), rows, ColumnKind.CHOICE)
    if name.startswith("get_") and name.endswith("_display"):
        name = name.removeprefix("get_").removesuffix("_display")
    found = _field_at(rows.model, (*path, name))
    if value not in rows.query.annotations and (found is None or found.is_relation):
        return None
    return _typed(column, F("__".join([*path, name])), rows, ColumnKind.CHOICE if path and name in _NAMES else None)


@cache
def _field_at(model: Any, path: tuple[str, ...]) -> Any:
    """Along foreign keys only: a reverse relation would repeat rows."""
    found = None
    for name in path:
        try:
            found = model._meta.get_field(name) if model else None
        except FieldDoesNotExist:
            return None
        if found is None or found.one_to_many or found.many_to_many:
            return None
        model = found.related_model
    return found


def _typed(column: Column, expression: Any, rows: QuerySet[Any], kind: ColumnKind | None = None) -> Facet | None:
    resolved = expression.resolve_expression(rows.query.chain())
    output = resolved.output_field
    if resolved.contains_aggregate or isinstance(output, SealedField | Sealable):
        return None
    order = expression
    if isinstance(output, PartialDateField):
        order = expression = StartTransform(expression)
        output = StartTransform.output_field
    elif isinstance(output, models.DateTimeField):
        expression = TruncDate(expression)
    choices = column.choices or dict(output.flatchoices)
    found = _kind_of_field(output, choices)
    if found is None:
        return None
    kind, is_text = column.kind or kind or found, isinstance(output, models.CharField | models.TextField)
    if column.is_multiple:
        order = Case(*(When(Contains(order, json.dumps(code)), then=at) for at, code in enumerate(choices)))
    elif choices and kind is ColumnKind.CHOICE:
        places = [When(Exact(order, code), then=at) for at, code in enumerate(choices) if code not in (None, "")]
        order = Case(*places)
    elif is_text:
        order = NullIf(order, Value(""), output_field=models.CharField())
    return Facet(column, kind, expression, order, _labels(choices, kind), is_text)


def _kind_of_field(output: Any, choices: Mapping[Any, Any]) -> ColumnKind | None:
    if isinstance(output, models.BooleanField):
        return ColumnKind.YES_NO
    if set(choices) - {None, ""}:  # a label for the empty cell alone makes no choice
        return ColumnKind.CHOICE
    if isinstance(output, models.DateField | type(StartTransform.output_field)):
        return ColumnKind.DATE
    kinds = {
        models.IntegerField: ColumnKind.NUMBER,
        models.CharField: ColumnKind.TEXT,
        models.TextField: ColumnKind.LONG_TEXT,
    }
    return next((kind for base, kind in kinds.items() if isinstance(output, base)), None)


def _kind_of_values(column: Column, values: Sequence[Any]) -> ColumnKind:
    if not values:
        return {DATE: ColumnKind.DATE, NUMBER: ColumnKind.NUMBER}.get(column.css, ColumnKind.TEXT)
    for base, kind in ((bool, ColumnKind.YES_NO), (int, ColumnKind.NUMBER), (date, ColumnKind.DATE)):
        if all(isinstance(one, base) for one in values):
            return kind
    texts = set(map(str, values))
    if any(len(text) > _SHORT or "\n" in text for text in texts):
        return ColumnKind.LONG_TEXT
    return ColumnKind.CHOICE if len(texts) <= _FEW and not column.link else ColumnKind.TEXT


def _labels(choices: Mapping[Any, Any], kind: ColumnKind) -> dict[str, str]:
    usual = {"1": "あり", "0": "なし"} if kind is ColumnKind.YES_NO else {}
    return usual | {EMPTY if code is None else _token(code): str(label) for code, label in choices.items()}


def _token(value: Any) -> str:
    return str(int(value) if isinstance(value, bool) else value)
