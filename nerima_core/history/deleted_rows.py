"""Rows that were struck out (history.bulk.delete_all_as), and that only the trail still holds."""

from collections.abc import Collection, Iterable

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import ForeignKey, Model


def in_bulk(model: type[Model], keys: Collection[int]) -> dict[int, Model]:
    """As Django's; a deleted row is given as it last was, for reading only."""
    rows, named_with = model._base_manager.all(), getattr(model, "NAMED_WITH", ())  # the rows that its `__str__` reads
    found = (rows.select_related(*named_with) if named_with else rows).in_bulk(keys)
    gone = set(keys) - found.keys() - {None}
    if gone and (history := getattr(model, "history", None)):
        last = {entry.id: entry.instance for entry in history.filter(id__in=gone, history_type="-")}
        # Its name may be that of a row that went with it.
        for field in model._meta.concrete_fields if last else ():
            if isinstance(field, ForeignKey) and field.related_model is not model:
                targets = in_bulk(field.related_model, {field.value_from_object(row) for row in last.values()} - {None})
                for row in last.values():
                    field.set_cached_value(row, targets.get(field.value_from_object(row)))
        found |= last
    return found


def reserve_keys(connection: BaseDatabaseWrapper, models: Iterable[tuple[type[Model], str]]) -> None:
    """Keep a new row from inheriting a deleted row's history; `models` come with their history's table.

    SQLite forgets the highest key that it gave when a migration rebuilds the table.
    """
    if connection.vendor == "sqlite":
        with connection.cursor() as cursor:
            for model, history in models:
                highest = f'(SELECT MAX("{model._meta.pk.column}") FROM "{history}")'  # noqa: S608
                statement = f"UPDATE sqlite_sequence SET seq = {highest} WHERE name = %s AND seq < {highest}"  # noqa: S608
                cursor.execute(statement, [model._meta.db_table])
