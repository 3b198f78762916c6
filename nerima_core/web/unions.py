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
    """

    parts: Mapping[str, QuerySet]
    ordering: tuple[str, ...] = ()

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
        parts = enumerate(self.parts.values())
        return self._load([rows.filter(pk__in=[pk for at, pk in keys if at == place]) for place, rows in parts], keys)

    def __iter__(self) -> Iterator[Model]:
        keys = [(place, pk) for place, pk, *_ in self._keys()]
        return iter(self._load(list(self.parts.values()), keys))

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

    def _load(self, parts: list[QuerySet], keys: list[tuple[int, int]]) -> list[Model]:
        found: dict[tuple[int, int], Any] = {}
        for place, (key, rows) in enumerate(zip(self.parts, parts, strict=True)):
            for row in rows.order_by():
                row.part = key
                found[place, row.pk] = row
        return [found[key] for key in keys if key in found]  # another request may have changed a row in between
