"""行の写し: every row of the application's tables as the engine itself writes it, and the stored files beside them."""

from dataclasses import dataclass
from itertools import batched
from typing import Any

from django.apps import apps
from django.contrib.auth.models import Permission
from django.contrib.contenttypes.models import ContentType
from django.core.files.base import ContentFile
from django.db import connection

from nerima_core.files.models import StoredFile
from nerima_core.files.services import raw_content
from nerima_core.files.storage import place_of, store
from nerima_core.history import triggers
from nerima_privacy.bench.database import words_indexed_afterwards

FILLED_BY_MIGRATING = {ContentType, Permission}


@dataclass(frozen=True)
class Rows:
    """`tables`: by name its columns and its rows. `numbers`: how far each sequence has counted. `files`: by digest."""

    tables: dict[str, tuple[list[str], Any]]
    numbers: dict[str, int]
    files: dict[str, bytes]


def read() -> Rows:
    """All rows as they stand now, also within a transaction."""
    copy = _from_sqlite if connection.vendor == "sqlite" else _from_postgresql
    tables = {}
    for model in apps.get_models(include_auto_created=True):
        if model._meta.can_migrate(connection) and model not in FILLED_BY_MIGRATING:
            columns = [f'"{field.column}"' for field in model._meta.local_concrete_fields]
            if found := copy(model._meta.db_table, columns):
                tables[model._meta.db_table] = (columns, found)
    return Rows(tables, _numbers(), {stored.digest: raw_content(stored) for stored in StoredFile.objects.all()})


def restore(rows: Rows) -> None:
    """Write them into tables that hold nothing else."""
    for digest, content in rows.files.items():
        store().save(place_of(digest), ContentFile(content))
    write = _into_sqlite if connection.vendor == "sqlite" else _into_postgresql
    write(rows)


def _from_sqlite(table: str, columns: list[str]) -> list[tuple]:
    with connection.cursor() as cursor:
        # With a sign before it a column has no type any more from which a Python value would be made.
        cursor.execute(f'SELECT {", ".join(f"+{column}" for column in columns)} FROM "{table}"')
        return cursor.fetchall()


def _into_sqlite(rows: Rows) -> None:
    driver = connection.connection  # Django's cursor would search each of these long queries for placeholders
    used = [table for table in rows.tables if driver.execute(f'SELECT 1 FROM "{table}"').fetchone()]
    refusing = triggers.drop(connection) if used else ()  # what stood there before has a history too
    for table in used:
        driver.execute(f'DELETE FROM "{table}"')
    for table, (columns, found) in rows.tables.items():
        places = f"({', '.join('?' * len(columns))})"
        for some in batched(found, 200):  # the index of words is written out after every statement
            statement = f'INSERT INTO "{table}" ({", ".join(columns)}) VALUES {", ".join([places] * len(some))}'
            driver.execute(statement, [value for row in some for value in row])
    if refusing:
        triggers.install(connection, refusing)


def _from_postgresql(table: str, columns: list[str]) -> bytes:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" ({", ".join(columns)}) TO STDOUT') as copy:
        return b"".join(copy)


def _into_postgresql(rows: Rows) -> None:
    with words_indexed_afterwards(), connection.cursor() as cursor:
        cursor.execute("SET LOCAL session_replication_role = replica")  # foreign keys were tested when it was loaded
        for table, (columns, found) in rows.tables.items():
            cursor.execute(f'DELETE FROM "{table}"')
            with cursor.copy(f'COPY "{table}" ({", ".join(columns)}) FROM STDIN') as copy:
                copy.write(found)
        cursor.execute("SET LOCAL session_replication_role = DEFAULT")
        for name, number in rows.numbers.items():
            # Where the rows were read there may have been tables of some test's own models.
            cursor.execute("SELECT setval(to_regclass(%s), %s)", [f'"{name}"', number])


def _numbers() -> dict[str, int]:
    if connection.vendor == "sqlite":
        return {}  # follows the rows by itself
    with connection.cursor() as cursor:
        cursor.execute("SELECT sequencename, last_value FROM pg_sequences WHERE last_value IS NOT NULL")
        return dict(cursor.fetchall())
