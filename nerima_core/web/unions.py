"""One list of rows from several querysets, which the database counts, orders and slices."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from django.db.models import F, Model, QuerySet, Value


@dataclass(frozen=True)
class Union:
    """The rows of several querysets, usually of different models, as one ordered sequence.

    Unlike `QuerySet.union`, it can still be filtered, and gives model instances. Each has the attribute `part`, the key
    of its queryset. `ordering` names fields or annotations that every part has; ties go by part and primary key.
    `details` prepares a part for loading its rows, so that counting and ordering do not pay for what the cells read.
    """

    parts: Mapping[str, QuerySet]
    ordering: tuple[str, ...] = ()
    details: Callable[[QuerySet], QuerySet] = QuerySet.all

    def map(self, change: Callable[[QuerySet], QuerySet]) -> Union:
        """Return the union with `change` applied to each part."""
        return replace(self, parts={key: change(rows) for key, rows in self.parts.items()})

    def order_by(self, *names: str) -> Union:
        return replace(self, ordering=names)

    def count(self) -> int:
        first, *rest = (rows.order_by().values("pk") for rows in self.parts.values())
        return first.union(*rest, all=True).order_by().count()

    def __getitem__(self, span: slice) -> list[Model]:
        keys = [(place, pk) for place, pk, *_ in self._keys()[span]]
        parts = {}
        for place, (key, rows) in enumerate(self.parts.items()):
            if pks := [pk for at, pk in keys if at == place]:
                parts[key] = rows.filter(pk__in=pks)
        return self._load(parts, keys)

    def __iter__(self) -> Iterator[Model]:
        return iter(self._load(self.parts, [(place, pk) for place, pk, *_ in self._keys()]))

    def _keys(self) -> QuerySet:
        """Return the ordered query of each row's part number and primary key, followed by the values that order it."""
        values = {f"union_order_{at}": F(name.removeprefix("-")) for at, name in enumerate(self.ordering)}
        first, *rest = (
            rows.order_by()
            .annotate(union_place=Value(place), union_key=F("pk"), **values)
            .values_list("union_place", "union_key", *values)
            for place, rows in enumerate(self.parts.values())
        )
        order = [
            F(alias).desc(nulls_last=True) if name.startswith("-") else F(alias).asc(nulls_last=True)
            for alias, name in zip(values, self.ordering, strict=True)
        ]
        return first.union(*rest, all=True).order_by(*order, "union_place", "union_key")

    def _load(self, parts: Mapping[str, QuerySet], keys: list[tuple[int, int]]) -> list[Model]:
        places = {key: place for place, key in enumerate(self.parts)}
        found: dict[tuple[int, int], Any] = {}
        for key, rows in parts.items():
            for row in self.details(rows).order_by():
                row.part = key
                found[places[key], row.pk] = row
        return [found[key] for key in keys if key in found]  # another request may have changed a row in between
