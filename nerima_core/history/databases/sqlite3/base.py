"""SQLite, as Django speaks to it, with the chain of the trail."""

from collections.abc import Iterable

from django.db import transaction
from django.db.backends.sqlite3 import base
from django.db.backends.sqlite3.features import DatabaseFeatures as SQLiteFeatures
from django.db.backends.sqlite3.operations import DatabaseOperations as SQLiteOperations

from nerima_core.history import triggers
from nerima_core.history.databases.linking import LinkingWrapper


class DatabaseFeatures(SQLiteFeatures):
    """A prefetch along a foreign key uses IN, as on PostgreSQL."""

    # Without it Django 5.2 writes one OR for each key, and SQLite refuses an expression that is 1,000 deep.
    # No model has a composite key, so each tuple has one column.
    supports_tuple_lookups = True


class DatabaseOperations(SQLiteOperations):
    """Django's own, but that `flush` empties the trail too, as TRUNCATE does on PostgreSQL."""

    def execute_sql_flush(self, sql_list: Iterable[str]) -> None:
        """Without the triggers that refuse a DELETE, which stand again afterwards."""
        with transaction.atomic(using=self.connection.alias):
            there = triggers.drop(self.connection)
            super().execute_sql_flush(sql_list)
            triggers.install(self.connection, there)


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's own, and what LinkingWrapper adds."""

    features_class = DatabaseFeatures
    ops_class = DatabaseOperations
