"""PostgreSQL, as Django speaks to it, with the chain of the trail."""

from django.db.backends.postgresql import base

from nerima_core.history.databases.commit_hooks import LinkingWrapper


class DatabaseWrapper(LinkingWrapper, base.DatabaseWrapper):
    """Django's own, and what LinkingWrapper adds."""

    @property
    def is_read_only(self) -> bool:
        """Whether this server takes no writes now: a standby, or one that was told so. Nothing is asked for it."""
        if self.connection is None:
            return False
        told = self.connection.info.parameter_status
        return "on" in {told("in_hot_standby"), told("default_transaction_read_only")}
