"""What a ward's database holds, as JSON, to be found again after an upgrade: `python -m tests.upgrade.contents`."""

import json
from typing import NamedTuple

import django
from django.apps import apps
from django.conf import settings
from django.db import connection

from tests.upgrade import kept_pdfs


class Table(NamedTuple):
    columns: set[str]
    rows: dict[tuple, dict]  # by primary key


def tables(names=None):
    """Every table or those of `names`, read by SQL: the models may be newer than the tables."""
    found, introspection = {}, connection.introspection
    with connection.cursor() as cursor:
        for table in introspection.table_names(cursor):
            if names and table not in names:
                continue
            keys = introspection.get_primary_key_columns(cursor, table)
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")
            columns = [column[0] for column in cursor.description]
            read = (dict(zip(columns, values, strict=True)) for values in cursor.fetchall())
            found[table] = Table(set(columns), {tuple(row[key] for key in keys or columns): row for row in read})
    return found


def counts(found):
    return {name: len(table.rows) for name, table in found.items()}


def encrypted_values():
    """「app.Model pk field」 of the newest three values of every encrypted column."""
    from nerima_core.history.sealed import HoldsSealed, SealedField

    for model in apps.get_models():
        for field in model._meta.fields if issubclass(model, HoldsSealed) else ():
            if isinstance(field, SealedField):
                newest = model.objects.exclude(**{field.name: ""}).order_by("-pk").values_list("pk", flat=True)[:3]
                yield from (f"{model._meta.label} {pk} {field.name}" for pk in newest)


def decrypted(values):
    return {
        f"{label} {pk} {field}": apps.get_model(label).objects.get(pk=pk).opened(field)
        for label, pk, field in map(str.split, values)
    }


if __name__ == "__main__":
    django.setup()
    found = {"version": settings.RELEASE, "decrypted": decrypted(encrypted_values()), "pdfs": kept_pdfs.digests()}
    print(json.dumps(found | {"counts": counts(tables())}, ensure_ascii=False, indent=1))
