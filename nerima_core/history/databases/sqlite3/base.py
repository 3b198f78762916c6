"""SQLite, as Django speaks to it, with the chain of the trail."""

from collections.abc import Iterable, Sequence
from itertools import batched

from django.db import transaction
from django.db.backends.sqlite3 import base
from django.db.backends.sqlite3.features import DatabaseFeatures as SQLiteFeatures
from django.db.backends.sqlite3.operations import DatabaseOperations as SQLiteOperations

from nerima_core.history import triggers
from nerima_core.history.databases.commit_hooks import LinkingWrapper

_MOST_COLUMNS = 2000  # of a result, by SQLite's default


class DatabaseFeatures(SQLiteFeatures):
    """What Django would ask the connection."""

    max_query_params = 32_766  # SQLite's default; pysqlite3 has no `getlimit`
    supports_json_field = True  # or every command's system checks would open the database, and create a missing one


class DatabaseOperations(SQLiteOperations):
    """Django's own, but that `flush` empties the trail too, as TRUNCATE does on PostgreSQL."""

    def conditional_expression_supported_in_where_clause(self, expression: object) -> bool:
        """`NOT flag`, not `flag = 0`: stored partial indexes say so, and SQLite uses one only for the same words."""
        return True

    def execute_sql_flush(self, sql_list: Iterable[str]) -> None:
        """Without the triggers that refuse a DELETE, which stand again afterwards."""
        with transaction.atomic(using=self.connection.alias):
            there = triggers.drop(self.connection)
            super().execute_sql_flush(sql_list)
            triggers.install(self.connection, there)

    def _quote_params_for_last_executed_query(self, params: Sequence[object]) -> tuple[str, ...]:
        """Django's own would ask `getlimit` too."""
        quoted: list[str] = []
        for some in batched(params, _MOST_COLUMNS):
            columns = ", ".join(["QUOTE(?)"] * len(some))
            quoted += self.connection.connection.execute(f"SELECT {columns}", some).fetchone()
        return tuple(quoted)


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's own, and what LinkingWrapper adds."""

    features_class = DatabaseFeatures
    ops_class = DatabaseOperations
