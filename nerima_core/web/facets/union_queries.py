"""Filters, sorts and counts a `Union` by its columns, each part in the database."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.db.models import F, Model
from django.utils.functional import cached_property

from nerima_core.web.columns import Column
from nerima_core.web.facets.conditions import Condition
from nerima_core.web.facets.definitions import Facet, stored_facet
from nerima_core.web.facets.queries import ListQuery, cell_values, grouped_values, meeting_any, narrowed
from nerima_core.web.unions import Union


class UnionQuery(ListQuery):
    """The ListQuery of a `Union`.

    A column's `expression` and `order` either fit every part, or are dicts with an entry for each part. A column
    without an expression is only shown.
    """

    rows: Union

    def _is_offered(self, column: Column) -> bool:
        return bool(column.expression)

    def facet(self, name: str) -> Facet:
        """Return the column's Facet in the first part, whose kind and labels hold for all parts."""
        return self._facet_in(next(iter(self.rows.parts)), name)

    @cached_property
    def _part_facets(self) -> dict[tuple[str, str], Facet]:
        return {}

    def _facet_in(self, part: str, name: str) -> Facet:
        if (part, name) not in self._part_facets:
            column = self.offered[name]
            own = replace(column, expression=_entry(column.expression, part), order=_entry(column.order, part))
            if (facet := stored_facet(own, self.rows.parts[part])) is None:
                raise ImproperlyConfigured(f"The database cannot filter the column {name} of the part {part}.")
            self._part_facets[part, name] = replace(facet, column=column, order=own.order or facet.order)
        return self._part_facets[part, name]

    def result(self) -> Union:
        return self.sort(self._filtered(self.conditions))

    def _filtered(self, conditions: Mapping[str, Condition]) -> Union:
        parts = {part: narrowed(rows, self._bind(part, conditions)) for part, rows in self.rows.parts.items()}
        if alternatives := self._alternatives(conditions):
            parts = {part: meeting_any(rows, self._bind(part, alternatives)) for part, rows in parts.items()}
        return replace(self.rows, parts=parts)

    def _bind(self, part: str, conditions: Mapping[str, Condition]) -> list[Condition]:
        return [replace(condition, facet=self._facet_in(part, name)) for name, condition in conditions.items()]

    def sort(self, rows: Union) -> Union:
        if not self.sorted_by:
            return rows
        orders = {part: self._facet_in(part, self.sorted_by).order for part in rows.parts}
        parts = {
            part: rows.parts[part].alias(facet_order=F(order) if isinstance(order, str) else order)
            for part, order in orders.items()
        }
        return Union(parts, ("-facet_order" if self.is_descending else "facet_order", *rows.ordering))

    def count(self, conditions: Mapping[str, Condition] | None = None) -> int:
        return self._filtered(self.conditions if conditions is None else conditions).count()

    def _grouped(self, names: Sequence[str], conditions: Mapping[str, Condition]) -> Iterable[Sequence[object]]:
        for part, rows in self._filtered(conditions).parts.items():
            yield from grouped_values(rows, [self._facet_in(part, name) for name in names])

    def _cells(self, names: Sequence[str], page: Sequence[Any] | None) -> dict[object, Sequence[object]]:
        found: dict[object, Sequence[object]] = {}
        for part, rows in (self._filtered(self.conditions) if page is None else self.rows).parts.items():
            shown = rows if page is None else rows.filter(pk__in=[row.pk for row in page if row.part == part])
            values = cell_values(shown, [self._facet_in(part, name) for name in names])
            found |= {(part, pk): cells for pk, cells in values.items()}
        return found

    def _key_of(self, row: Model) -> object:
        return vars(row)["part"], row.pk


def _entry(declared: object, part: str) -> object:
    return declared[part] if isinstance(declared, Mapping) else declared
