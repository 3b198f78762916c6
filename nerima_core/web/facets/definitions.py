"""Derives a list column's facet (its kind and database expression) from its declaration or its model field."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cache
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db import models
from django.db.models import Case, F, QuerySet, Value, When
from django.db.models.functions import Concat, NullIf, TruncDate
from django.db.models.lookups import Contains, Exact
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.fields import PartialDateField, StartTransform
from nerima_core.common.wareki import FIRST_DAY, PartialDate
from nerima_core.history.optional_encryption import Sealable
from nerima_core.history.sealed import SealedField
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Department
from nerima_core.web.columns import DATE, NUMBER, UNKNOWN_LABEL, Column, ColumnKind

EMPTY, FILLED = "", "\n"  # the tokens for "empty" and "not empty"; no real value has them
DAYS = (ColumnKind.DATE, ColumnKind.YEAR)
_FEW = 15  # the most distinct texts that are listed as choices
_SHORT = 100  # the longest text, in characters, that a link can carry
_NAMES = ("name", "short_name")


@dataclass(frozen=True)
class Facet:
    """A list column with what is needed to sort, filter and count by it.

    expression  None if the values are computed from the loaded rows
    order       the expression to sort by, with NULL for an empty cell
    labels      labels by token. A token is a value as written in the URL; a date's token is its fiscal year
    is_text     whether "" also counts as empty
    """

    column: Column
    kind: ColumnKind
    expression: Any = None
    order: Any = None
    labels: Mapping[str, str] = field(default_factory=dict)
    is_text: bool = True

    def token(self, value: Any) -> str:
        """Return the string that stands for the cell `value` in a list filter's counts and URLs; for a date, its fiscal
        year.
        """
        if value is None or value == "":
            return EMPTY
        if self.kind in DAYS:
            return str(fiscal_year.of(as_day(value)))
        return FILLED if self.kind is ColumnKind.LONG_TEXT else _token(value)

    def tokens(self, value: object) -> list[str]:
        """Return the strings under which a list's filter counts the cell `value`: one, or several for
        multiple choices.
        """
        if self.column.is_multiple and value:
            return list(json.loads(str(value)))
        return [self.token(value)]

    @property
    def unknown_tokens(self) -> list[str]:
        """The tokens of the values that mean "nobody has answered yet"."""
        labelled = [token for token, label in self.labels.items() if label == UNKNOWN_LABEL]
        return list(dict.fromkeys([*labelled, *map(self.token, self.column.unknown)]))

    def label(self, token: str) -> str:
        """Return the display label for a token, which is a column value as written in a URL."""
        if token in self.labels:
            return self.labels[token]
        if token == EMPTY and None in self.column.unknown:
            return UNKNOWN_LABEL
        if token in (EMPTY, FILLED):
            return "記入あり" if token else "空欄"
        if self.kind in DAYS:
            return fiscal_year.label(int(token)) if int(token) >= FIRST_DAY.year else f"{token}年度"
        return token

    def shown(self, value: Any) -> Any:
        """Return what a cell shows for a database value: its choice or fiscal-year label, or else the value itself."""
        if self.column.is_multiple and value:
            return "、".join(map(self.label, self.tokens(value)))
        token = self.token(value)
        return self.label(token) if token in self.labels or (token and self.kind is ColumnKind.YEAR) else value


def as_day(value: date) -> date:
    """Return a datetime's local date, or a date unchanged."""
    return timezone.localdate(value) if isinstance(value, datetime) else value


def stored_facet(column: Column, rows: QuerySet[Any]) -> Facet | None:
    """Return the list column's sorting and filtering definition (`Facet`) if the database can do both, else None."""
    declared = column.expression() if callable(column.expression) else column.expression
    if declared is None and column.plain is None and isinstance(column.value, str):
        return _derived(column, column.value, rows)
    if not declared:
        return None
    return _facet_for_expression(column, F(declared) if isinstance(declared, str) else declared, rows)


def computed_facet(column: Column, values: Sequence[Any]) -> Facet:
    """Return the facet of a column that is computed in Python. Unless declared, its kind is inferred from `values`."""
    kind = column.kind or _kind_of_values(column, [one for one in values if one not in (None, "")])
    return Facet(column, kind, labels=_labels(column.choices, kind))


def comparable_value(value: Any) -> Any:
    """Return a cell value in comparable form: a partial date's first day; None, an int or a date as is;
    else a string.
    """
    if isinstance(value, PartialDate):
        return value.start
    return value if value is None or isinstance(value, int | date) else str(value)


@cache
def has_encrypted_fields(model: Any) -> bool:
    """Return whether the model, or one that it has a foreign key to, has an encrypted field.

    A computed column may then expose decrypted text, so only explicitly declared columns are safe to filter in a URL.
    """
    tables = [model, *(one.related_model for one in model._meta.concrete_fields if one.is_relation)]
    return any(isinstance(one, SealedField) for table in tables for one in table._meta.concrete_fields)


@cache
def department_path_of(model: Any, value: str) -> str:
    """Return the lookup path to the department if the dotted path `value` reads a department's name, else ""."""
    *path, name = value.split(".")
    found = _field_at(model, tuple(path)) if name in ("name", "full_name") else None
    return "__".join(path) if found is not None and found.related_model is Department else ""


def _derived(column: Column, value: str, rows: Any) -> Facet | None:
    *path, name = value.split(".")
    if name == "full_name" and (department := department_path_of(rows.model, value)):
        return _facet_for_expression(column, full_name_of(department), rows, ColumnKind.CHOICE)
    if name.startswith("get_") and name.endswith("_display"):
        name = name.removeprefix("get_").removesuffix("_display")
    found = _field_at(rows.model, (*path, name))
    if value not in rows.query.annotations and (found is None or found.is_relation):
        return None
    return _facet_for_expression(
        column, F("__".join([*path, name])), rows, ColumnKind.CHOICE if path and name in _NAMES else None
    )


@cache
def _field_at(model: Any, path: tuple[str, ...]) -> Any:
    """Return the model field at the end of `path`, or None if there is none.

    Only to-one relations are followed, because a to-many relation would repeat rows.
    """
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


def _facet_for_expression(
    column: Column, expression: Any, rows: QuerySet[Any], kind: ColumnKind | None = None
) -> Facet | None:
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
        # Sort by the first choice, then by the whole list, so that equal cells stay together.
        keys = {code: Concat(Value(f"{at:04}"), order, output_field=output) for at, code in enumerate(choices)}
        order = Case(*(When(Contains(order, json.dumps(code)), then=key) for code, key in keys.items()))
    elif set(choices) - {None, ""} and kind is ColumnKind.CHOICE:
        places = [When(Exact(order, code), then=at) for at, code in enumerate(choices) if code not in (None, "")]
        order = Case(*places)
    elif is_text:
        order = NullIf(order, Value(""), output_field=models.CharField())
    return Facet(column, kind, expression, order, _labels(choices, kind), is_text)


def _kind_of_field(output: Any, choices: Mapping[Any, Any]) -> ColumnKind | None:
    if isinstance(output, models.BooleanField):
        return ColumnKind.YES_NO
    if set(choices) - {None, ""}:  # a label for the empty value alone does not make a choice column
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
