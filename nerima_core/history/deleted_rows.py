"""Handles rows that were deleted by `history.bulk.delete_all_as`, and that remain only in the audit trail."""

from collections.abc import Collection, Iterable

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import ForeignKey, Model


def in_bulk(model: type[Model], keys: Collection[int]) -> dict[int, Model]:
    """Return a dict from primary key to row, like `QuerySet.in_bulk`, but including deleted rows.

    A deleted row is rebuilt from the audit trail as it last was, and is for reading only.
    """
    # the relations that its `__str__` reads
    rows, named_with = model._base_manager.all(), getattr(model, "NAMED_WITH", ())
    found = (rows.select_related(*named_with) if named_with else rows).in_bulk(keys)
    gone = set(keys) - found.keys() - {None}
    if gone and (history := getattr(model, "history", None)):
        last = {entry.id: entry.instance for entry in history.filter(id__in=gone, history_type="-")}
        # A deleted row's `__str__` may read a related row that was deleted with it.
        for field in model._meta.concrete_fields if last else ():
            if isinstance(field, ForeignKey) and field.related_model is not model:
                targets = in_bulk(field.related_model, {field.value_from_object(row) for row in last.values()} - {None})
                for row in last.values():
                    field.set_cached_value(row, targets.get(field.value_from_object(row)))
        found |= last
    return found


def reserve_keys(connection: BaseDatabaseWrapper, models: Iterable[tuple[type[Model], str]]) -> None:
    """Stop SQLite from reusing a deleted row's primary key, which would give a new row that row's history.

    `models` pairs each model with its history table's name. SQLite forgets the highest key that it assigned when a
    migration rebuilds the table.
    """
    if connection.vendor == "sqlite":
        with connection.cursor() as cursor:
            for model, history in models:
                highest = f'(SELECT MAX("{model._meta.pk.column}") FROM "{history}")'  # noqa: S608
                statement = f"UPDATE sqlite_sequence SET seq = {highest} WHERE name = %s AND seq < {highest}"  # noqa: S608
                cursor.execute(statement, [model._meta.db_table])
