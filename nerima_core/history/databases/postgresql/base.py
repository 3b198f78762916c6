"""Django's PostgreSQL backend, extended to sign the audit trail before each commit."""

from typing import Any

from django.db.backends.postgresql import base
from psycopg import Connection

from nerima_core.history.databases.commit_hooks import LinkingWrapper
from nerima_core.history.databases.postgresql.cursors import PreparingCursor

_MOST_PREPARED = 300  # for each connection; psycopg's 100 are fewer than the daily pages send


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's PostgreSQL wrapper, extended to sign new history rows before each commit."""

    def get_new_connection(self, conn_params: dict[str, Any]) -> Connection[Any]:
        connection: Connection[Any] = super().get_new_connection(conn_params)
        connection.prepared_max = _MOST_PREPARED
        connection.cursor_factory = PreparingCursor
        # A named cursor is never prepared, so it gets its values in the text.
        connection.server_cursor_factory = base.ServerSideCursor  # type: ignore[assignment]  # its stub lacks a base
        return connection

    @property
    def is_read_only(self) -> bool:
        """Whether the connected server is a standby or is set to read-only. Takes no query."""
        if self.connection is None:
            return False
        told = self.connection.info.parameter_status
        return "on" in {told("in_hot_standby"), told("default_transaction_read_only")}
