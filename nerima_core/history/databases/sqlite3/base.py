"""Django's SQLite backend, extended to sign the audit trail before each commit."""

from collections.abc import Iterable, Sequence
from itertools import batched

from django.db import transaction
from django.db.backends.sqlite3 import base
from django.db.backends.sqlite3.features import DatabaseFeatures as SQLiteFeatures
from django.db.backends.sqlite3.operations import DatabaseOperations as SQLiteOperations

from nerima_core.history import triggers
from nerima_core.history.databases.commit_hooks import LinkingWrapper

_MOST_COLUMNS = 2000  # SQLite's default limit on the columns of a result


class DatabaseFeatures(SQLiteFeatures):
    """SQLite features, with fixed values for those that Django would query the connection for."""

    max_query_params = 32_766  # SQLite's default; pysqlite3 has no `getlimit`
    supports_json_field = True  # or every command's system checks would open the database, and create a missing one


class DatabaseOperations(SQLiteOperations):
    """Django's SQLite operations, adapted so that `flush` also empties the audit trail, as TRUNCATE does
    on PostgreSQL.
    """

    def conditional_expression_supported_in_where_clause(self, expression: object) -> bool:
        """Return True, so that filters compile to `NOT flag` instead of `flag = 0`.

        The stored partial indexes are written that way, and SQLite uses one only if the expression matches.
        """
        return True

    def execute_sql_flush(self, sql_list: Iterable[str]) -> None:
        """Flush the tables with the append-only triggers dropped, and reinstall them afterwards."""
        with transaction.atomic(using=self.connection.alias):
            there = triggers.drop(self.connection)
            super().execute_sql_flush(sql_list)
            triggers.install(self.connection, there)

    def _quote_params_for_last_executed_query(self, params: Sequence[object]) -> tuple[str, ...]:
        """Quote the parameters in fixed-size batches. Django's version calls `getlimit`, which pysqlite3 lacks."""
        quoted: list[str] = []
        for some in batched(params, _MOST_COLUMNS):
            columns = ", ".join(["QUOTE(?)"] * len(some))
            quoted += self.connection.connection.execute(f"SELECT {columns}", some).fetchone()
        return tuple(quoted)


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's SQLite wrapper, extended to sign new history rows before each commit."""

    features_class = DatabaseFeatures
    ops_class = DatabaseOperations
