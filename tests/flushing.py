"""Empties the database after a test that commits.

Django's flush truncates all tables and creates content types and permissions again, which takes up to a second.
"""

from django.db import connection, transaction

from nerima_core.history import chain, triggers
from nerima_core.history.links import Link
from tests.rows import FILLED_BY_MIGRATING


def empty_used_tables():
    """Delete the rows of the tables that have any; the trail's triggers are in place afterwards."""
    kept = {model._meta.db_table for model in FILLED_BY_MIGRATING}
    tables = set(connection.introspection.django_table_names(only_existing=True, include_views=False)) - kept
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(" UNION ALL ".join(f"SELECT '{t}' WHERE EXISTS (SELECT 1 FROM \"{t}\")" for t in tables))
        used = [table for (table,) in cursor.fetchall()]
        if connection.vendor == "postgresql":
            cursor.execute("SET LOCAL session_replication_role = replica")  # neither triggers nor foreign keys
        for table in used:
            if connection.vendor == "sqlite":
                cursor.execute(f'DROP TRIGGER IF EXISTS "{table}_no_delete"')
            cursor.execute(f'DELETE FROM "{table}"')
        triggers.install(connection, tables & {*chain.tables(), Link._meta.db_table})
