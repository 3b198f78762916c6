"""Filters, sorts and counts a list's rows by its columns, as the query string specifies."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import product
from typing import Any, Self

from django.db.models import CharField, Count, F, Model, Q, QuerySet, Value
from django.db.models.functions import Cast, Concat, StrIndex
from django.http import QueryDict
from django.utils.functional import cached_property

from nerima_core.common import column_selection
from nerima_core.common.text import search_key
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.facets.conditions import (
    PREFIX,
    Condition,
    InvalidCondition,
    column_in,
    parameter_names_of,
    read_condition,
)
from nerima_core.web.facets.definitions import (
    EMPTY,
    Facet,
    comparable_value,
    computed_facet,
    has_encrypted_fields,
    stored_facet,
)

SORT = "sort"
TALLY = "tally"
ACROSS = "across"
PICK = "pick"
UNKNOWN = "unknown"  # names columns with a condition, of which a row must have an unknown answer in at least one
_DIGITS = re.compile(r"([0-9]{1,18})")


class ListQuery:
    """Applies the query string's column conditions and sort order to a list's rows, and counts them by column.

    `rows` must be what the list would show without those conditions, so that no count reveals any other row.
    The database does the work for a column with an expression. For other columns, and if `rows` is not a queryset, the
    rows are loaded once, and only when needed. `view` prepares them for the columns to read.
    """

    def __init__(self, params: QueryDict, columns: Sequence[Column], rows: Any, view: Any) -> None:
        self.params, self.columns, self.rows, self._view = params, columns, rows, view
        self._is_stored = isinstance(rows, QuerySet) and not rows.query.combinator
        self._facets: dict[str, Facet] = {}
        self._values: dict[str, dict[Any, Any]] = {}
        self.offered = {column.name: column for column in columns if self._is_offered(column)}
        self.conditions: dict[str, Condition] = {}
        self.errors: dict[str, str] = {}
        self._read_conditions()
        named = [name for name in params.getlist(UNKNOWN) if name in self.conditions]
        self.any_unknown = {name: _match_unknown(self.facet(name)) for name in named if self.facet(name).unknown_tokens}
        self.is_descending = params.get(SORT, "").startswith("-")
        self.sorted_by = name if (name := params.get(SORT, "").removeprefix("-")) in self.offered else ""
        self.unapplied = self._find_unapplied()
        if missing := "".join(f"「{name}」" for key, name in self.unapplied.items() if key != SORT):
            self.errors[TALLY] = (
                f"この一覧では集計できない項目{missing}の集計は、適用していません。集計する項目を選択し直してください。"
            )

    def with_params(self, params: QueryDict) -> Self:
        """Return the query of the same list under other parameters."""
        return type(self)(params, self.columns, self.rows, self._view)

    def _is_offered(self, column: Column) -> bool:
        if column.expression is False:
            return False
        model: Any = getattr(self.rows, "model", None)
        if model is None or not has_encrypted_fields(model) or column.plain:
            return True
        if not column.value and callable(column.expression):
            return True  # it reads nothing from a loaded row, and its expression is built only when it is used
        return stored_facet(column, self.rows) is not None

    def _read_conditions(self) -> None:
        given = {key for key, texts in self.params.lists() if key.startswith(PREFIX) and "".join(texts).strip()}
        for name, column in self.offered.items() if given else ():
            if given.intersection(names := parameter_names_of(name)):
                given.difference_update(names)
                try:
                    self.conditions[name] = read_condition(self.facet(name), self.params)
                except InvalidCondition as error:
                    self.errors[name] = f"「{column.condition_label}」の条件は、適用していません。{error}"
        if given:
            unknown = "".join(sorted({f"「{column_in(key)}」" for key in given}))
            self.errors[""] = (
                f"この一覧では絞り込めない項目{unknown}の条件は、適用していません。条件を指定し直してください。"
            )

    def _find_unapplied(self) -> dict[str, str]:
        """Return a dict from each sort or tally parameter that names no offered column to the name that it has."""
        named = {SORT: self.params.get(SORT, "").removeprefix("-"), TALLY: self.params.get(TALLY, "")}
        if named[TALLY]:
            named[ACROSS] = self.params.get(ACROSS, "")
        return {key: name for key, name in named.items() if name and name not in self.offered}

    @cached_property
    def kept(self) -> list[tuple[str, str]]:
        """The condition, sort and tally parameters that the links and forms of the list's other filters
        must preserve.
        """
        names = [*(key for name in self.conditions for key in parameter_names_of(name)), SORT, TALLY, ACROSS]
        pairs = [(key, text) for key in names if key not in self.unapplied for text in self.params.getlist(key) if text]
        return [*pairs, *((UNKNOWN, name) for name in self.any_unknown)]

    def facet(self, name: str) -> Facet:
        """Return the Facet, which filters and counts rows by value, of the list column `name`. It is cached."""
        if name not in self._facets:
            column = self.offered[name]
            stored = stored_facet(column, self.rows) if self._is_stored else None
            self._facets[name] = stored or computed_facet(
                column, [] if column.kind else [*self._computed_values(name).values()]
            )
        return self._facets[name]

    def is_cheap(self, name: str) -> bool:
        """Return whether the column's values cost little: it is a model field, or the rows are in memory already."""
        if not self._is_stored:
            return isinstance(self.rows, Sequence)
        column = self.offered[name]
        return isinstance(column.expression or column.value, str) and stored_facet(column, self.rows) is not None

    # Computed values

    @cached_property
    def _loaded(self) -> dict[Any, Any]:
        """All the rows, loaded and prepared for the columns, keyed by primary key or, for a plain list, by index."""
        rows = list(self._view.with_details(self.rows))
        keys = [row.pk for row in rows] if self._is_stored else range(len(rows))
        return dict(zip(keys, self._view.present(rows), strict=True))

    def _computed_values(self, name: str) -> dict[Any, Any]:
        if name not in self._values:
            self._values[name] = {
                key: comparable_value(self.offered[name].plain_value(row)) for key, row in self._loaded.items()
            }
        return self._values[name]

    def _keys(self, conditions: Mapping[str, Condition]) -> list[Any]:
        columns = [(condition, self._computed_values(name)) for name, condition in conditions.items()]
        keys = [key for key in self._loaded if all(condition.holds(values[key]) for condition, values in columns)]
        if self._is_stored or not (alternatives := self._alternatives(conditions)):
            return keys
        unknown = self._keys_meeting_any(alternatives)
        return [key for key in keys if key in unknown]

    def _keys_meeting_any(self, conditions: Mapping[str, Condition]) -> set[Any]:
        columns = [(condition, self._computed_values(name)) for name, condition in conditions.items()]
        return {key for condition, values in columns for key, value in values.items() if condition.holds(value)}

    def _alternatives(self, conditions: Mapping[str, Condition]) -> dict[str, Condition]:
        """Return the conditions of `?unknown=` that go with `conditions`. A row must meet one, if there are any."""
        return {name: condition for name, condition in self.any_unknown.items() if name in conditions}

    def _in_order(self, keys: Iterable[Any]) -> list[Any]:
        values = self._computed_values(self.sorted_by)
        keys = list(keys)
        filled = [key for key in keys if values[key] not in (None, "")]
        is_text = any(isinstance(values[key], str) for key in filled)
        filled.sort(
            key=lambda key: _natural_sort_key(values[key]) if is_text else values[key], reverse=self.is_descending
        )
        return filled + [key for key in keys if values[key] in (None, "")]

    # The rows

    def result(self) -> Any:
        """Return the filtered and sorted rows. A plain queryset is returned as a queryset."""
        if self._is_stored:
            return self.sort(self._filtered(self.conditions))
        if not (self.conditions or self.sorted_by):
            return self.rows
        rows, keys = list(self.rows), self._keys(self.conditions)
        return [rows[key] for key in (self._in_order(keys) if self.sorted_by else keys)]

    def _filtered(self, conditions: Mapping[str, Condition]) -> Any:
        computed = {name: condition for name, condition in conditions.items() if condition.facet.expression is None}
        rows = narrowed(self.rows, [condition for name, condition in conditions.items() if name not in computed])
        if alternatives := self._alternatives(conditions):
            keys = self._keys_meeting_any(
                {name: condition for name, condition in alternatives.items() if name in computed}
            )
            rows = meeting_any(
                rows, [condition for name, condition in alternatives.items() if name not in computed], keys
            )
        return rows.filter(pk__in=self._keys(computed)) if computed else rows

    def sort(self, rows: Any) -> Any:
        """Order the queryset by the requested column, if any.

        Empty cells come last, and ties keep the default order.
        """
        if not self.sorted_by:
            return rows
        order = self.offered[self.sorted_by].order or self.facet(self.sorted_by).order
        if order is None:
            places = "".join(f",{key}" for key in self._in_order(self._loaded))
            key = Concat(Value(","), Cast("pk", CharField()), Value(","))
            first = StrIndex(Value(f"{places},"), key).asc()
        else:
            # Order by an alias: Django confuses the tables of nested subqueries in an ordering that paging nests again.
            rows, named = rows.alias(facet_order=order), F("facet_order")
            first = named.desc(nulls_last=True) if self.is_descending else named.asc(nulls_last=True)
        return rows.order_by(first, *(rows.query.order_by or rows.model._meta.ordering), "pk")

    # The counts

    def count(self, conditions: Mapping[str, Condition] | None = None) -> int:
        """Count the rows that meet `conditions`, by default those of the query string."""
        conditions = self.conditions if conditions is None else conditions
        if self._is_stored:
            return int(self._filtered(conditions).count())
        return len(self._keys(conditions) if conditions else self.rows)

    def groups(self, *names: str, conditions: Mapping[str, Condition] | None = None) -> Counter[tuple[str, ...]]:
        """Count the rows that meet `conditions` (by default those of the query string) by their tokens in the columns.

        A row with several choices in a column is counted under each.
        """
        facets = [self.facet(name) for name in names]
        found: Counter[tuple[str, ...]] = Counter()
        for *values, count in self._grouped(names, self.conditions if conditions is None else conditions):
            for tokens in product(*map(Facet.tokens, facets, values, strict=True)):
                found[tokens] += count
        return +found

    def counts(self, name: str, *, without_own: bool = False) -> Counter[str]:
        """Count the filtered rows by their value (token) in the column `name`.

        With `without_own`, the condition on that column itself is ignored.
        """
        conditions = {
            other: condition for other, condition in self.conditions.items() if other != name or not without_own
        }
        return Counter({token: count for (token,), count in self.groups(name, conditions=conditions).items()})

    def _grouped(self, names: Sequence[str], conditions: Mapping[str, Condition]) -> Iterable[Sequence[Any]]:
        """Return groups of rows, each as its values in the columns followed by its size. Values may repeat."""
        stored = [name for name in names if self.facet(name).expression is not None]
        if len(stored) == len(names):
            return grouped_values(self._filtered(conditions), [self.facet(name) for name in names])
        columns = {name: self._computed_values(name) for name in names if name not in stored}
        if self._is_stored:
            cells = cell_values(self._filtered(conditions), [self.facet(name) for name in stored])
            columns |= {name: {pk: values[at] for pk, values in cells.items()} for at, name in enumerate(stored)}
        keys = [pk for pk in cells if pk in self._loaded] if self._is_stored else self._keys(conditions)
        return [(*(columns[name][key] for name in names), 1) for key in keys]

    # The columns

    @cached_property
    def shown(self) -> list[Column]:
        """The columns to display: the regular ones, plus the extra ones that the user chose.

        If the user chose none, an extra column is shown when the list is sorted by it or its filter allows several
        values. A file, or JSON, also has the columns that its tally counts by.
        """
        wanted = set(self.params.getlist(column_selection.NAME))
        if not any(column.name in wanted for column in self.columns):
            wanted = {self.sorted_by, *(name for name, one in self.conditions.items() if not _is_one_value(one))}
        if self.params.get(TALLY) and (self.params.get("export") or self.params.get("format") == "json"):
            wanted |= {self.params.get(TALLY, ""), self.params.get(ACROSS, "")}
        return [column for column in self.columns if not column.is_extra or column.name in wanted]

    def with_cells(self, page: Sequence[Any] | None = None) -> list[Column]:
        """Return the displayed columns, ready to render the rows of `page`, or all rows if `page` is None.

        The values of columns that have only an expression are fetched in one query.
        """
        names = [column.name for column in self.shown if not column.value]
        if not names:
            return self.shown
        found = self._cells(names, page)
        blank = [None] * len(names)

        def filled(facet: Facet, at: int) -> Column:
            return replace(facet.column, value=lambda row: facet.shown(found.get(self._key_of(row), blank)[at]))

        ready = {name: filled(self.facet(name), at) for at, name in enumerate(names)}
        return [ready.get(column.name, column) for column in self.shown]

    def _cells(self, names: Sequence[str], page: Sequence[Any] | None) -> dict[object, Sequence[object]]:
        rows = self._filtered(self.conditions) if page is None else self.rows.filter(pk__in=[row.pk for row in page])
        return cell_values(rows, [self.facet(name) for name in names])

    def _key_of(self, row: Model) -> object:
        return row.pk


def narrowed(rows: QuerySet, conditions: Iterable[Condition]) -> QuerySet:
    """Return the rows that meet all the conditions, each of which is on a column with an expression."""
    for at, condition in enumerate(conditions):
        rows = rows.alias(**{f"facet_{at}": condition.facet.expression}).filter(condition.as_q(f"facet_{at}"))
    return rows


def meeting_any(rows: QuerySet, conditions: Iterable[Condition], keys: Iterable[object] = ()) -> QuerySet:
    """Return the rows that meet at least one of the conditions, or whose primary key is among `keys`."""
    found = Q(pk__in=list(keys))
    for at, condition in enumerate(conditions):
        rows = rows.alias(**{f"facet_any_{at}": condition.facet.expression})
        found |= condition.as_q(f"facet_any_{at}")
    return rows.filter(found)


def grouped_values(rows: QuerySet, facets: Sequence[Facet]) -> Iterable[Sequence[object]]:
    """Return each combination of the rows' values in the columns, followed by its number of rows."""
    named = {f"facet_value_{at}": facet.expression for at, facet in enumerate(facets)}
    groups = rows.order_by().values(**named).annotate(facet_count=Count("pk", distinct=True))
    return groups.values_list(*named, "facet_count")


def cell_values(rows: QuerySet, facets: Sequence[Facet]) -> dict[object, Sequence[object]]:
    """Return a dict from each row's primary key to its values in the columns."""
    named = {f"cell_{at}": facet.expression for at, facet in enumerate(facets)}
    return {pk: values for pk, *values in rows.order_by().annotate(**named).values_list("pk", *named)}


def _match_unknown(facet: Facet) -> Condition:
    tokens = facet.unknown_tokens
    blanks = (EMPTY,) if EMPTY in tokens else ()
    return Condition(facet, tuple(filter(None, tokens)), words=(), lowest=None, highest=None, blanks=blanks)


def _is_one_value(condition: Condition) -> bool:
    if condition.facet.column.is_multiple:
        return False
    is_exact = condition.facet.kind in (ColumnKind.CHOICE, ColumnKind.YES_NO, ColumnKind.YEAR) and not condition.words
    return is_exact and len(condition.tokens) + len(condition.blanks) == 1


def _natural_sort_key(value: Any) -> list[Any]:
    """Return a natural sort key, so that 第2回 comes before 第10回, and 900人 before 1,000人."""
    parts = _DIGITS.split(search_key(str(value)).replace(",", ""))
    return [int(part) if at % 2 else part for at, part in enumerate(parts)]
