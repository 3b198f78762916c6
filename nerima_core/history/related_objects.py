"""Finds the rows that refer to given rows, by following the models' foreign keys."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.db.models import ForeignKey, ManyToOneRel, Model, Q, QuerySet

Rows = dict[type[Model], set[int]]


@dataclass(frozen=True)
class Relation:
    """The rows of `model` that refer to a row by the foreign key `name`, and meet `condition`."""

    model: type[Model]
    name: str
    condition: Q | None = None

    @property
    def target(self) -> type[Model]:
        """The model that the foreign key points to."""
        field = self.model._meta.get_field(self.name)
        if not isinstance(field, ForeignKey):
            raise TypeError(f"{field} is no foreign key")
        return field.related_model

    def to(self, rows: Rows) -> QuerySet:
        """Return the rows of `model` that meet the condition and whose foreign key points to one of `rows`."""
        keys = rows.get(self.target, ())
        return self.model._base_manager.filter(self.condition or Q(), **{f"{self.name}__in": keys})


def with_parts(rows: Iterable[Model], parts: Sequence[Relation]) -> Rows:
    """Return the primary keys, by model, of `rows` and of the child rows reached through the relations `parts`.

    In `parts`, a child's own relations must come after the child's.
    """
    own: Rows = {}
    for row in rows:
        own.setdefault(type(row), set()).add(row.pk)
    for part in parts:
        if keys := set(part.to(own).values_list("pk", flat=True)):
            own.setdefault(part.model, set()).update(keys)
    return own


def dependants(own: Rows, among: Rows | None = None) -> Rows:
    """Return the primary keys, by model, of the rows outside `own` that have a foreign key to a row in `own`.

    If `among` is given, references to its rows are searched instead. History rows do not count.
    """
    targets = own if among is None else among
    found: Rows = {}
    referring: dict[type[Model], list[QuerySet]] = {}
    for relation in _relations(targets):
        referring.setdefault(relation.model, []).append(relation.to(targets).order_by().values_list("pk", flat=True))
    for model, (first, *rest) in referring.items():
        if keys := set(first.union(*rest).order_by() if rest else first) - own.get(model, set()):
            found[model] = keys
    return found


def _relations(models: Iterable[type[Model]]) -> Iterator[Relation]:
    for model in models:
        for one in model._meta.get_fields(include_hidden=True):
            if isinstance(one, ManyToOneRel) and one.field.db_constraint:  # type: ignore[attr-defined]
                yield Relation(one.field.model, one.field.name)
