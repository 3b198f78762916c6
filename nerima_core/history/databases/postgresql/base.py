"""Django's PostgreSQL backend, extended to sign the audit trail before each commit."""

from django.db.backends.postgresql import base

from nerima_core.history.databases.commit_hooks import LinkingWrapper


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's PostgreSQL wrapper, extended to sign new history rows before each commit."""

    @property
    def is_read_only(self) -> bool:
        """Whether the connected server is a standby or is set to read-only. Takes no query."""
        if self.connection is None:
            return False
        told = self.connection.info.parameter_status
        return "on" in {told("in_hot_standby"), told("default_transaction_read_only")}
